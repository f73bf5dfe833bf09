package dev.binnacle.replication.healing;

import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the log again slowly, so that damage is found while the other members are intact and not at the next start. */
public final class PeriodicLogCheck {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicLogCheck.class);
    private static final int STEP_BYTES = 512 << 10;
    private static final Duration STEP_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PASS_INTERVAL = Duration.ofSeconds(5);

    private final WriteAheadLog log;
    private final Timers timers;

    /** @param timers on a worker, which reports the exception of a damaged log */
    public PeriodicLogCheck(WriteAheadLog log, Timers timers) {
        this.log = log;
        this.timers = timers;
    }

    public void start() {
        timers.after(PASS_INTERVAL, this::step);
    }

    private void step() {
        boolean isPassComplete = true;
        try {
            isPassComplete = log.verifyNext(STEP_BYTES);
        } catch (IOException e) {
            LOG.warn("cannot read the log to check it: {}", e.toString());
        }
        timers.after(isPassComplete ? PASS_INTERVAL : STEP_INTERVAL, this::step);
    }
}
