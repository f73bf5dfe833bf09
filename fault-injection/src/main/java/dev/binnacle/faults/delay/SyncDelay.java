package dev.binnacle.faults.delay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.local.ProcessExit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Delays each fsync, fdatasync and msync of a program, which keeps its process id. It needs no privileges. Unlike
 * strace, it does not stop a program at its signals and new threads, which would slow a JVM more than etcd.
 */
public final class SyncDelay {
    private static final Pattern TITLE = Pattern.compile("delay-syncs ([0-9]{1,18}) ([0-9]{1,18})");

    private SyncDelay() {}

    /** Returns the reason why syncs cannot be delayed on this machine, or an empty string. */
    public static String unavailableReason() {
        String remedy = "delayed syncs need Linux 5.5 and perl (Debian: apt-get install perl)";
        try {
            Process probe = new ProcessBuilder(around(List.of("true"), 1))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(probe.getInputStream().readAllBytes(), UTF_8).strip();
            return ProcessExit.await(probe) == 0 ? "" : output + "; " + remedy;
        } catch (IOException e) {
            return e.getMessage() + "; " + remedy;
        }
    }

    /** Returns the command itself for a delay of 0. */
    public static List<String> around(List<String> command, long delayUs) throws IOException {
        if (delayUs == 0) {
            return command;
        }
        try (InputStream source = Objects.requireNonNull(SyncDelay.class.getResourceAsStream("delay-syncs.pl"))) {
            String script = new String(source.readAllBytes(), UTF_8);
            return Stream.concat(Stream.of("perl", "-e", script, Long.toString(delayUs)), command.stream())
                    .toList();
        }
    }

    /** The delays of a running process since its start. */
    public static AddedTime addedTo(long pid) {
        return ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::children)
                .map(SyncDelay::addedBy)
                .reduce(AddedTime.NONE, AddedTime::plus);
    }

    private static AddedTime addedBy(ProcessHandle child) {
        try {
            byte[] command = Files.readAllBytes(Path.of("/proc", Long.toString(child.pid()), "cmdline"));
            Matcher title = TITLE.matcher(new String(command, UTF_8));
            return title.lookingAt()
                    ? new AddedTime(Long.parseLong(title.group(1)), Long.parseLong(title.group(2)))
                    : AddedTime.NONE;
        } catch (IOException hasEnded) {
            return AddedTime.NONE;
        }
    }
}
