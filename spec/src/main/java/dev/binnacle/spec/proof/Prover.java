package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.ProofModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

/** Proves that a model is safe, one step at a time, in parallel. */
final class Prover {
    private Prover() {}

    /**
     * Proves that the invariant holds at first, that every action keeps it, and that it implies the safety properties.
     */
    static ProofReport prove(ProofModel model, KnownPremises known) {
        return prove(model, known, (step, script) -> {});
    }

    /** {@code scripts} gets the questions of each step. */
    static ProofReport prove(ProofModel model, KnownPremises known, BiConsumer<String, String> scripts) {
        List<String> steps = new ArrayList<>(List.of(StepProver.INITIAL_STATE, StepProver.SAFETY));
        steps.addAll(model.actions().keySet());
        // The actions with lemmas take longest, so they come first.
        steps.sort(Comparator.comparing(step -> {
            Action action = model.actions().get(step);
            return action == null ? 0 : -action.lemmas().size();
        }));
        return prove(model, steps, known, scripts);
    }

    static ProofReport prove(ProofModel model, List<String> steps, KnownPremises known) {
        return prove(model, steps, known, (step, script) -> {});
    }

    private static ProofReport prove(
            ProofModel model, List<String> steps, KnownPremises known, BiConsumer<String, String> scripts) {
        long startNs = System.nanoTime();
        ExecutorService executor =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try (CounterexampleFinder finder = new CounterexampleFinder(model)) {
            List<Callable<StepProver>> tasks = new ArrayList<>();
            steps.forEach(step -> tasks.add(() -> {
                try (StepProver prover = new StepProver(model, step, known, finder)) {
                    prover.prove();
                    scripts.accept(step, prover.script());
                    return prover;
                }
            }));
            List<ProofCheck> checks = new ArrayList<>();
            int trivialCount = 0;
            for (Future<StepProver> result : executor.invokeAll(tasks)) {
                checks.addAll(result.get().checks());
                trivialCount += result.get().trivialCount();
            }
            return new ProofReport(checks, trivialCount, List.of(), (System.nanoTime() - startNs) / 1_000_000);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a check failed to run", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while checks were running", e);
        } finally {
            executor.shutdownNow();
        }
    }
}
