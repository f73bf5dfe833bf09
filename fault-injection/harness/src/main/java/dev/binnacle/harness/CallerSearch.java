package dev.binnacle.harness;

import dev.binnacle.harness.network.SocketTable;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the command from which a connection to a relay comes. On a busy machine that can take longer than a node waits,
 * and a node that gives up calls again. So connections share their looks at the sockets, and the search among all
 * processes is only for a socket that no known process has. Thread-safe.
 */
final class CallerSearch {
    /** Linux writes a table in pieces, and can leave out a line if other sockets are closed in between. */
    private static final int LOOKS_MAX = 3;

    /** @param inodes by the local and the remote port */
    private record Look(Map<List<Integer>, Long> inodes, Set<Long> ownInodes, Map<Long, String> membersByInode) {}

    private final SharedWork<Look> looks = new SharedWork<>("the look at the sockets", this::look);
    private final SharedWork<Map<Long, String>> searches;
    private volatile Map<ProcessHandle, String> knownProcesses = Map.of();

    CallerSearch(Supplier<Map<ProcessHandle, String>> membersByProcess) {
        this.searches = new SharedWork<>("the search for a caller", () -> {
            knownProcesses = membersByProcess.get();
            return membersByInode();
        });
    }

    Optional<String> memberOf(Socket accepted) throws IOException {
        List<Integer> ports = List.of(accepted.getPort(), accepted.getLocalPort());
        for (int count = 0; count < LOOKS_MAX; count++) {
            Look look = looks.awaitNext();
            Long inode = look.inodes().get(ports);
            if (inode != null) {
                return inode == 0 || look.ownInodes().contains(inode) ? Optional.empty() : ownerOf(inode, look);
            }
        }
        return Optional.empty();
    }

    private Optional<String> ownerOf(long inode, Look look) throws IOException {
        Map<Long, String> members =
                look.membersByInode().containsKey(inode) ? look.membersByInode() : searches.awaitNext();
        return Optional.ofNullable(members.get(inode));
    }

    private Look look() {
        long ownPid = ProcessHandle.current().pid();
        Map<List<Integer>, Long> inodes = new HashMap<>();
        for (SocketTable.Entry socket : SocketTable.read(ownPid, "tcp")) {
            inodes.merge(List.of(socket.localPort(), socket.remotePort()), socket.inode(), Math::max);
        }
        return new Look(inodes, SocketTable.inodesOf(ownPid), membersByInode());
    }

    private Map<Long, String> membersByInode() {
        Map<Long, String> members = new HashMap<>();
        knownProcesses.forEach((process, member) -> {
            if (process.isAlive()) {
                SocketTable.inodesOf(process.pid()).forEach(inode -> members.put(inode, member));
            }
        });
        return members;
    }
}
