package dev.binnacle.faults.cluster;

import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The faults that stop one process with signals. If they overlap, a pause takes precedence, and the process runs freely
 * after the last one.
 */
public final class ProcessSuspension {
    private static final String STOP_AND_CONTINUE_LOOP =
            "while kill -STOP -- $0; do sleep 0.18; kill -CONT -- $0; sleep 0.02; done 2>/dev/null";

    /** How much processor time the process gets. */
    public enum Mode {
        /** None. */
        PAUSED,
        /** A tenth: it is stopped and continued five times a second. */
        STARVED
    }

    private final ManagedProcess process;
    private final Map<Object, Mode> modesByFault = new HashMap<>();
    private @Nullable Process loop;

    ProcessSuspension(ManagedProcess process) {
        this.process = process;
    }

    public void add(Object fault, Mode mode) throws IOException {
        modesByFault.put(fault, mode);
        update();
    }

    public void remove(Object fault) throws IOException {
        if (modesByFault.remove(fault) != null) {
            update();
        }
    }

    public boolean isPaused() {
        return modesByFault.containsValue(Mode.PAUSED);
    }

    public boolean isStarved() {
        return loop != null && loop.isAlive();
    }

    private void update() throws IOException {
        if (loop != null) {
            loop.destroyForcibly().onExit().join();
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
