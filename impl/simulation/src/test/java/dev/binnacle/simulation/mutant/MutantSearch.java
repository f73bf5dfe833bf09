package dev.binnacle.simulation.mutant;

import dev.binnacle.spec.TraceCheck;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Searches for a seed or schedule that detects a mutant. */
final class MutantSearch {
    private final Class<?> simulation;

    MutantSearch(CodeMutant mutant) throws ClassNotFoundException {
        this(List.of(mutant.change()));
    }

    MutantSearch(List<SourceChange> changes) throws ClassNotFoundException {
        this.simulation = MutantClassLoader.simulationWith(changes);
    }

    /** The property that the scenario with this text violates, if any. */
    Optional<String> violationInScenario(String text) {
        return Optional.of(call("run", List.of(String.class), text)).filter(property -> !property.isEmpty());
    }

    /** The property that this seed violates, if any. */
    Optional<String> violationInSimulation(long seed) {
        return runSimulation("run", seed);
    }

    /** The formula of Raft's proof that this seed violates, if any. Names of properties have no hyphens. */
    Optional<String> violationOfProof(long seed) {
        return runSimulation("runWithProofOnly", seed).filter(formula -> formula.contains("-"));
    }

    /** The property that a schedule within the bounds violates, if any. */
    private Optional<String> violationInExploration(String bounds, int stateCountMax) {
        try {
            Class<?> explorer = simulation.getClassLoader().loadClass("dev.binnacle.simulation.explore.Explorer");
            Object property =
                    explorer.getMethod("explore", String.class, int.class).invoke(null, bounds, stateCountMax);
            return Optional.of((String) property).filter(name -> !name.isEmpty());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the explorer cannot be called", e);
        }
    }

    /** The property that a schedule within one of the bounds violates, if any. */
    Optional<String> violationInExploration() {
        return MutantTable.EXPLORATION_BOUNDS.stream()
                .flatMap(bounds -> violationInExploration(bounds, MutantTable.STATE_COUNT_MAX).stream())
                .findFirst();
    }

    /**
     * The number of the first trace line that the specification rejects, from 1; 0 if it accepts all.
     *
     * @param lineCountMax number of lines to check
     */
    int rejectedTraceLine(long seed, int lineCountMax) {
        List<String> lines = new ArrayList<>();
        Consumer<String> steps = lines::add;
        call("runTraced", List.of(long.class, Consumer.class), seed, steps);
        TraceCheck.TraceCheckResult outcome =
                TraceCheck.check("seed " + seed, lines.subList(0, Math.min(lines.size(), lineCountMax)));
        return outcome.isAccepted() ? 0 : outcome.lineCount() + 1;
    }

    private Optional<String> runSimulation(String method, long seed) {
        return Optional.of(call(method, List.of(long.class), seed)).filter(property -> !property.isEmpty());
    }

    /**
     * Runs the simulation and returns the violated property, or an empty text. Its classes come from another loader, so
     * only JDK types can be exchanged.
     */
    private String call(String method, List<Class<?>> types, Object... arguments) {
        try {
            Method run = simulation.getMethod(method, types.toArray(new Class<?>[0]));
            Object outcome = run.invoke(null, arguments);
            return (String) outcome.getClass().getMethod("violatedProperty").invoke(outcome);
        } catch (NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("the simulation cannot be called", e);
        }
    }
}
