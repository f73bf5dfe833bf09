package dev.binnacle.harness.network;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the sockets of a network namespace from Linux's {@code /proc}. */
public final class SocketTable {
    private static final int INODE_COLUMN = 9;
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern IN_USE = Pattern.compile("(TCP|UDP)6?: inuse \\d+");
    private static final String ESTABLISHED = "01";
    private static final Set<String> OPENING = Set.of("02", "03");
    private static final String LISTEN = "0A";

    /** @param protocol {@code tcp} or {@code udp} */
    public record Entry(String protocol, int localPort, int remotePort, String state, long inode) {
        public boolean isListening() {
            return protocol.equals("tcp") ? state.equals(LISTEN) : remotePort == 0;
        }

        /** Whether it is or was one end of a connection. */
        public boolean hasConnected() {
            return !isListening() && !OPENING.contains(state);
        }

        public boolean isEstablished() {
            return state.equals(ESTABLISHED);
        }
    }

    private SocketTable() {}

    /** The sockets of the namespace of a process. Empty if it has ended, and on other systems than Linux. */
    public static List<Entry> read(long pid, String protocol) {
        return readWhile(pid, protocol, List.of(protocol, protocol + "6"), entry -> true);
    }

    /**
     * Like {@link #read}, but cheaper: it stops at the connections, which Linux lists last, and leaves out a table
     * without sockets, because even an empty one takes milliseconds.
     */
    public static List<Entry> readListeners(long pid, String protocol) {
        String counts = readCounts(pid);
        List<String> tables = Stream.of(protocol, protocol + "6")
                .filter(table -> !counts.contains(table.toUpperCase(Locale.ROOT) + ": inuse 0"))
                .toList();
        return readWhile(pid, protocol, tables, entry -> entry.isListening() || protocol.equals("udp")).stream()
                .filter(Entry::isListening)
                .toList();
    }

    public static Set<Integer> listeningPorts(long pid, String protocol) {
        return readListeners(pid, protocol).stream().map(Entry::localPort).collect(Collectors.toSet());
    }

    /** A text with the numbers of open sockets in the namespace of a process. */
    static String readCounts(long pid) {
        StringBuilder counts = new StringBuilder();
        for (String file : List.of("sockstat", "sockstat6")) {
            try (InputStream in = new FileInputStream("/proc/" + pid + "/net/" + file)) {
                IN_USE.matcher(new String(in.readAllBytes(), StandardCharsets.US_ASCII))
                        .results()
                        .forEach(count -> counts.append(count.group()).append('\n'));
            } catch (IOException absent) {
                // The process has ended, or the system has no such file.
            }
        }
        return counts.toString();
    }

    /** Whether this system has such tables. */
    public static boolean isAvailable() {
        return Files.isReadable(Path.of("/proc/self/net/tcp"));
    }

    private static List<Entry> readWhile(long pid, String protocol, List<String> tables, Predicate<Entry> isWanted) {
        List<Entry> entries = new ArrayList<>();
        for (String table : tables) {
            // Unlike a channel, this reader also works on a thread that is interrupted.
            try (BufferedReader lines =
                    new BufferedReader(new FileReader("/proc/" + pid + "/net/" + table, StandardCharsets.US_ASCII))) {
                lines.lines()
                        .map(line -> SPACES.split(line.strip(), -1))
                        .filter(columns -> columns.length > INODE_COLUMN && columns[0].endsWith(":"))
                        .map(columns -> new Entry(
                                protocol,
                                portOf(columns[1]),
                                portOf(columns[2]),
                                columns[3],
                                Long.parseLong(columns[INODE_COLUMN])))
                        .takeWhile(isWanted)
                        .forEach(entries::add);
            } catch (IOException | UncheckedIOException absent) {
                // The process has ended, or the system has no such table.
            }
        }
        return entries;
    }

    private static int portOf(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }

    /** The inodes of the sockets that a process has open. */
    public static Set<Long> inodesOf(long pid) {
        Set<Long> inodes = new HashSet<>();
        for (String name : Objects.requireNonNullElse(new File("/proc/" + pid + "/fd").list(), new String[0])) {
            try {
                String target = Files.readSymbolicLink(Path.of("/proc/" + pid + "/fd/" + name))
                        .toString();
                if (target.startsWith("socket:[")) {
                    inodes.add(Long.parseLong(target.replaceAll("\\D", "")));
                }
            } catch (IOException closed) {
                // It has been closed in the meantime.
            }
        }
        return inodes;
    }
}
