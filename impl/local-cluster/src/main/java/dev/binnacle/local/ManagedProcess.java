package dev.binnacle.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process of a member, in a container or not. A restarted member has a new one. */
public final class ManagedProcess {
    private static final long POLL_INTERVAL_MS = 50;
    private static final long GROUP_KILL_TIMEOUT_MS = 30_000;

    /** Killed by a shutdown hook, so that an interrupted program leaves no member running. */
    private static final Set<ManagedProcess> STARTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> STARTED.forEach(ManagedProcess::sendKill), "kill members"));
    }

    private final ProcessHandle process;
    private final Optional<ProcessGroup> group;
    private volatile boolean isEndedByHarness;

    /** Takes over a process that something else has started, such as a container engine. */
    public ManagedProcess(ProcessHandle process) {
        this(process, false);
    }

    private ManagedProcess(ProcessHandle process, boolean leadsGroup) {
        this.process = process;
        this.group = leadsGroup ? Optional.of(new ProcessGroup(process)) : Optional.empty();
    }

    /**
     * Starts a member as a child of this process, without waiting for it.
     *
     * @param environment added to the variables of this process
     * @param log the file to which its output is appended
     */
    public static ManagedProcess start(List<String> command, Map<String, String> environment, Path log)
            throws IOException {
        return launch(command, environment, log, false);
    }

    /** As {@link #start}, for a command that starts further processes. Each signal then goes to all of them. */
    public static ManagedProcess startGroup(List<String> command, Map<String, String> environment, Path log)
            throws IOException {
        return launch(Stream.concat(Stream.of("setsid"), command.stream()).toList(), environment, log, true);
    }

    private static ManagedProcess launch(
            List<String> command, Map<String, String> environment, Path log, boolean leadsGroup) throws IOException {
        ProcessBuilder builder = builderOf(command).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        ManagedProcess child = new ManagedProcess(builder.start().toHandle(), leadsGroup);
        STARTED.removeIf(earlier -> !earlier.isAlive() && earlier.processes().isEmpty());
        STARTED.add(child);
        return child;
    }

    /** Prepares a member with one stream of output, and without the {@code ETCD_} variables of this process. */
    public static ProcessBuilder builderOf(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        return builder;
    }

    /**
     * Waits until {@code log} contains all of {@code texts}.
     *
     * @throws IOException with the log, if the member ends or the time is over before that
     */
    public void awaitLog(Path log, Duration timeout, String... texts) throws IOException, InterruptedException {
        long endNs = System.nanoTime() + timeout.toNanos();
        while (true) {
            boolean isOver = !isAlive() || System.nanoTime() - endNs > 0;
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            if (Stream.of(texts).allMatch(output::contains)) {
                return;
            }
            if (isOver) {
                throw new IOException("the member did not log " + List.of(texts) + "; its log:\n" + output);
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    /** The last ten lines of a log, for the message of a failure. */
    public static String endOfLog(Path log) throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .lines()
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
    }

    public long pid() {
        return process.pid();
    }

    /** The running processes of this member. */
    public List<ProcessHandle> processes() {
        return group.map(ProcessGroup::processes).orElseGet(() -> isAlive() ? List.of(process) : List.of());
    }

    /** What the command {@code kill} takes to reach this member, or its group. */
    public String signalTarget() {
        return (group.isPresent() ? "-" : "") + pid();
    }

    /** Sends a signal, such as STOP, to several members with one command. */
    public static void signal(String name, List<ManagedProcess> members) throws IOException {
        // Small containers have kill only as a part of the shell.
        Shell.run(
                "sh",
                "-c",
                "kill -s " + name + " -- "
                        + members.stream().map(ManagedProcess::signalTarget).collect(Collectors.joining(" ")));
        String others = members.stream()
                .flatMap(member -> member.group.stream())
                .flatMap(all -> all.processesOfOtherGroups().stream())
                .map(other -> Long.toString(other.pid()))
                .collect(Collectors.joining(" "));
        if (!others.isEmpty()) {
            Shell.succeeds("sh", "-c", "kill -s " + name + " " + others); // some may have ended in the meantime
        }
    }

    private void sendKill() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public boolean hasEndedByItself() {
        return !process.isAlive() && !isEndedByHarness;
    }

    /** Sends SIGKILL and returns when the process has ended. */
    public void kill() {
        isEndedByHarness |= process.isAlive();
        group.ifPresent(all -> all.kill(GROUP_KILL_TIMEOUT_MS));
        process.destroyForcibly();
        ProcessExit.await(process);
    }

    /** Sends SIGTERM, and SIGKILL after a time-out. */
    public void terminate(long timeoutMs) {
        isEndedByHarness |= process.isAlive();
        if (group.isPresent()) {
            group.get().terminate(timeoutMs);
            kill();
            return;
        }
        process.destroy();
        try {
            if (!ProcessExit.await(process, Duration.ofMillis(timeoutMs))) {
                kill();
            }
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    /** The state of the process: S sleeping, T stopped, Z zombie; X if it does not exist. */
    public char state() {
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
