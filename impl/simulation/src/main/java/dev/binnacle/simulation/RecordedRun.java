package dev.binnacle.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.util.List;
import org.slf4j.LoggerFactory;

/** A run with its timeline, which includes what the members log. */
record RecordedRun(SimulationResult result, List<Timeline.Event> events) {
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
            return new RecordedRun(Simulation.run(scenario, timeline), timeline.events());
        } finally {
            members.setLevel(null);
            members.detachAppender(appender);
        }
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
