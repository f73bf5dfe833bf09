package dev.binnacle.node.healing;

import dev.binnacle.node.runtime.Worker;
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
    private final Worker worker;

    /** @param worker reports the exception of a damaged log, and ends the checks when it ends */
    public PeriodicLogCheck(WriteAheadLog log, Worker worker) {
        this.log = log;
        this.worker = worker;
    }

    public void start() {
        worker.schedule(PASS_INTERVAL, this::step);
    }

    private void step() {
        boolean isPassComplete = true;
        try {
            isPassComplete = log.verifyNext(STEP_BYTES);
        } catch (IOException e) {
            LOG.warn("cannot read the log to check it: {}", e.toString());
        }
        worker.schedule(isPassComplete ? PASS_INTERVAL : STEP_INTERVAL, this::step);
    }
}
