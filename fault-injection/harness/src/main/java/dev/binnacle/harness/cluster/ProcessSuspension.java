package dev.binnacle.harness.cluster;

import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.ProcessExit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Stops one process with signals. */
public final class ProcessSuspension implements Suspension {
    private static final String STOP_AND_CONTINUE_LOOP =
            "while kill -STOP -- $0; do sleep 0.18; kill -CONT -- $0; sleep 0.02; done 2>/dev/null";

    private final ManagedProcess process;
    private final Map<Object, Mode> modesByFault = new HashMap<>();
    private @Nullable Process loop;

    public ProcessSuspension(ManagedProcess process) {
        this.process = process;
    }

    @Override
    public void add(Object fault, Mode mode) throws IOException {
        modesByFault.put(fault, mode);
        update();
    }

    @Override
    public void remove(Object fault) throws IOException {
        if (modesByFault.remove(fault) != null) {
            update();
        }
    }

    @Override
    public Verification verifyAdded() {
        if (!isPaused()) {
            return Verification.of(isStarved(), "stopped nine tenths of the time");
        }
        char state = process.state();
        for (int attempt = 0; state != 'T' && attempt < 1000; attempt++) {
            LockSupport.parkNanos(2_000_000); // the threads of a process stop one by one
            state = process.state();
        }
        return Verification.of(state == 'T', "State: " + state);
    }

    @Override
    public Verification verifyRemoved() {
        if (isPaused() || isStarved()) {
            return Verification.verified("another fault still stops it");
        }
        char state = process.state();
        return Verification.of(state != 'T', "State: " + state);
    }

    private boolean isPaused() {
        return modesByFault.containsValue(Mode.PAUSED);
    }

    private boolean isStarved() {
        return loop != null && loop.isAlive();
    }

    private void update() throws IOException {
        if (loop != null) {
            ProcessExit.await(loop.destroyForcibly());
            loop = null;
        }
        if (!process.isAlive()) {
            return;
        }

        if (modesByFault.isEmpty()) {
            ManagedProcess.signal("CONT", List.of(process));
        } else if (isPaused()) {
            ManagedProcess.signal("STOP", List.of(process));
        } else {
            loop = new ProcessBuilder("bash", "-c", STOP_AND_CONTINUE_LOOP, process.signalTarget()).start();
        }
    }
}
