package dev.binnacle.faults.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A process of a member, in a container or not. A restarted member has a new one. */
public final class ManagedProcess {
    private final ProcessHandle process;
    private volatile boolean isEndedByHarness;

    ManagedProcess(ProcessHandle process) {
        this.process = process;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    boolean hasEndedByItself() {
        return !process.isAlive() && !isEndedByHarness;
    }

    /** Sends SIGKILL and returns when the process has ended. */
    void kill() {
        isEndedByHarness |= process.isAlive();
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Sends SIGTERM, and SIGKILL after a time-out. */
    void terminate(long timeoutMs) {
        isEndedByHarness |= process.isAlive();
        process.destroy();
        try {
            process.onExit().get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            kill();
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    /** The state of the process: S sleeping, T stopped, Z zombie; X if it does not exist. */
    char state() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid()), "status"))) {
                if (line.startsWith("State:")) {
                    return line.substring("State:".length()).strip().charAt(0);
                }
            }
        } catch (IOException e) {
            return 'X';
        }
        return 'X';
    }
}
