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
 * Finds the command from which a connection to a relay comes. A look at the table of sockets takes milliseconds, so one
 * look serves all connections that have waited for it. Thread-safe.
 */
final class CallerSearch {
    /** Linux writes a table in pieces, and can leave out a line if other sockets are closed in between. */
    private static final int LOOKS_MAX = 3;

    /** @param inodes by the local and the remote port */
    private record Look(long beginNs, Map<List<Integer>, Long> inodes, Set<Long> ownInodes) {}

    private final Supplier<Map<Long, String>> membersByInode;
    private Look look = new Look(System.nanoTime(), Map.of(), Set.of());
    private Map<Long, String> members = Map.of();
    private long membersReadNs = System.nanoTime();

    CallerSearch(Supplier<Map<Long, String>> membersByInode) {
        this.membersByInode = membersByInode;
    }

    Optional<String> memberOf(Socket accepted) throws IOException {
        List<Integer> ports = List.of(accepted.getPort(), accepted.getLocalPort());
        for (int count = 0; count < LOOKS_MAX; count++) {
            Look recent = lookSince(System.nanoTime());
            Long inode = recent.inodes().get(ports);
            if (inode != null) {
                return inode == 0 || recent.ownInodes().contains(inode)
                        ? Optional.empty()
                        : ownerOf(inode, System.nanoTime());
            }
        }
        return Optional.empty();
    }

    /** The looks get threads of their own, because they would hold up the other virtual threads. */
    private synchronized Look lookSince(long askedNs) throws IOException {
        if (look.beginNs() - askedNs < 0) {
            look = Task.call("the search for a caller", CallerSearch::look).await(Task.LIMIT);
        }
        return look;
    }

    private synchronized Optional<String> ownerOf(long inode, long askedNs) throws IOException {
        if (!members.containsKey(inode) && membersReadNs - askedNs < 0) {
            membersReadNs = System.nanoTime();
            members = Task.call("the search for a caller", membersByInode::get).await(Task.LIMIT);
        }
        return Optional.ofNullable(members.get(inode));
    }

    private static Look look() {
        long beginNs = System.nanoTime();
        long ownPid = ProcessHandle.current().pid();
        Map<List<Integer>, Long> inodes = new HashMap<>();
        for (SocketTable.Entry socket : SocketTable.read(ownPid, "tcp")) {
            inodes.merge(List.of(socket.localPort(), socket.remotePort()), socket.inode(), Math::max);
        }
        return new Look(beginNs, inodes, SocketTable.inodesOf(ownPid));
    }
}
