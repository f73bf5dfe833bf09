package dev.binnacle.local;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the member that owns a local connection: {@code /proc} lists sockets by port and, for each process, its
 * sockets.
 */
public final class ConnectionOwners {
    private static final String LOOPBACK = "0100007F";
    private static final int LOCAL_ADDRESS_COLUMN = 1;
    private static final int INODE_COLUMN = 9;

    private final Map<String, Long> pids = new ConcurrentHashMap<>();

    public void addMember(String member, long pid) {
        pids.put(member, pid);
    }

    /** @param port the local port of the connecting member */
    public Optional<String> memberOf(int port) throws IOException {
        Optional<String> inode = inodeOf(port);
        if (inode.isEmpty()) {
            return Optional.empty();
        }
        String socket = "socket:[" + inode.get() + "]";
        for (Map.Entry<String, Long> member : pids.entrySet()) {
            if (hasOpenSocket(member.getValue(), socket)) {
                return Optional.of(member.getKey());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inodeOf(int port) throws IOException {
        String localAddress = String.format("%s:%04X", LOOPBACK, port);
        // A JVM uses IPv6 sockets for IPv4 addresses.
        for (String table : new String[] {"tcp", "tcp6"}) {
            for (String line : Files.readAllLines(Path.of("/proc/net", table))) {
                String[] columns = line.strip().split("\\s+", -1);
                if (columns.length > INODE_COLUMN && columns[LOCAL_ADDRESS_COLUMN].endsWith(localAddress)) {
                    return Optional.of(columns[INODE_COLUMN]);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasOpenSocket(long pid, String socket) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "fd"))) {
            for (Path file : files) {
                if (Files.isSymbolicLink(file) && linkTarget(file).equals(socket)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    private static String linkTarget(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return "";
        }
    }
}
