package dev.binnacle.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunPage;
import dev.binnacle.spec.page.RunVerdict;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * A run with its timeline, which includes what the members log.
 *
 * @param forbidden the first step of a failed run that the model forbids
 */
record RecordedRun(SimulationResult result, Timeline timeline, Optional<ForbiddenStep> forbidden) {
    /** The model takes several seconds for so many lines of a trace. */
    private static final int MODELLED_LINE_COUNT_MAX = 50_000;

    /** The level of the log is global, so only one run is recorded at a time. */
    static synchronized RecordedRun of(SimulationScenario scenario) {
        Timeline timeline = new Timeline(true);
        String thread = Thread.currentThread().getName();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getThreadName().equals(thread)) {
                    timeline.addLogLine(textOf(event));
                }
            }
        };
        Logger members = (Logger) LoggerFactory.getLogger("dev.binnacle");
        appender.start();
        members.addAppender(appender);
        members.setLevel(Level.INFO);
        try {
            SimulationResult result = Simulation.run(scenario, timeline);
            List<String> trace = timeline.recorder().trace();
            return new RecordedRun(
                    result,
                    timeline,
                    !result.isOk() && isModelled(scenario, trace)
                            ? ForbiddenStep.firstIn(trace, id -> "m" + timeline.numberOf(id))
                            : Optional.empty());
        } finally {
            members.setLevel(null);
            members.detachAppender(appender);
        }
    }

    private static boolean isModelled(SimulationScenario scenario, List<String> trace) {
        return scenario.config().age().isNew() && trace.size() <= MODELLED_LINE_COUNT_MAX;
    }

    /** The core is safe in a run in which it follows the model and throws nothing. */
    boolean mayShowUnsafeCore() {
        return forbidden.isPresent()
                || !isModelled(result.scenario(), timeline.recorder().trace())
                || timeline.recorder().events().stream().anyMatch(event -> event.kind() == RunEvent.Kind.CORE_FAILED);
    }

    /** When the failure showed: at the last response to a client that the violation names, or else at the end. */
    long failureMs() {
        Set<Integer> clients = verdict().clients();
        return timeline.recorder().events().stream()
                .filter(event -> event.kind() == RunEvent.Kind.RESPONSE && clients.contains(event.link()))
                .mapToLong(RunEvent::atMs)
                .max()
                .orElse(result.endMs());
    }

    private RunVerdict verdict() {
        Throwable violation = result.violation();
        boolean isForbiddenStep =
                forbidden.isPresent() && result.violatedProperty().equals("TraceAccepted");
        return new RunVerdict(
                violation == null || isForbiddenStep ? "" : InvariantViolation.describe(violation),
                RunVerdict.AT_END,
                forbidden);
    }

    RunPage page() {
        String skipped = result.skipped().stream()
                .map(skip -> "# " + skip.sentence() + "\n")
                .collect(Collectors.joining());
        return new RunPage(
                timeline.recorder().events(),
                timeline::numberOf,
                verdict(),
                (skipped.isEmpty() ? ScenarioFormat.format(result.scenario()) : ScenarioFile.textOf(result.scenario()))
                        + skipped);
    }

    private static String textOf(ILoggingEvent event) {
        StringBuilder text = new StringBuilder(event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs()
                    .forEach(pair ->
                            text.append(' ').append(pair.key).append('=').append(pair.value));
        }
        return text.toString();
    }
}
