package dev.binnacle.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A shell and all processes that it has started, including those whose parent has ended. */
final class ProcessGroup {
    private static final long POLL_INTERVAL_NS = 5_000_000;

    // Columns of /proc/PID/stat, counted from the one after the command's name.
    private static final int STATE_COLUMN = 0;
    private static final int GROUP_COLUMN = 2;
    private static final int THREADS_COLUMN = 17;

    private final long id;
    private volatile boolean hasEnded; // from then on, another group may get the id

    /** Waits until {@code setsid} has made the process the leader of a group. */
    ProcessGroup(ProcessHandle leader) {
        this.id = leader.pid();
        while (leader.isAlive() && !contains(leader)) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    List<ProcessHandle> processes() {
        List<ProcessHandle> processes = hasEnded
                ? List.of()
                : ProcessHandle.allProcesses().filter(this::contains).toList();
        hasEnded = processes.isEmpty();
        return processes;
    }

    /** Zombies do not count, because a container may have no process that reaps them. */
    private boolean contains(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] columns = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
            return columns.length > THREADS_COLUMN
                    && columns[GROUP_COLUMN].equals(Long.toString(id))
                    && !(columns[STATE_COLUMN].equals("Z") && columns[THREADS_COLUMN].equals("1"));
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /** Sends SIGTERM, and waits until all processes have ended or the time is over. */
    void terminate(long timeoutMs) {
        processes().forEach(ProcessHandle::destroy);
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!processes().isEmpty() && System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** Sends SIGKILL until all processes have ended or the time is over; a frozen disk can keep one alive. */
    void kill(long timeoutMs) {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        do {
            processes().forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        } while (!hasEnded && System.nanoTime() - endNs < 0);
    }
}
