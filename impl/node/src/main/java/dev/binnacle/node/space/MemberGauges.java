package dev.binnacle.node.space;

import dev.binnacle.datadir.DiskSpace;
import dev.binnacle.datadir.MemberFiles;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRpcCodec;
import dev.binnacle.store.storage.StorageBackend.Size;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Measures a running member, and asks the others about their disks while its own is nearly full. */
public final class MemberGauges implements SpaceLimits.Gauges {
    private static final long ASK_INTERVAL_NS = 100_000_000L;

    private final StoreAgent store;
    private final MemberFiles files;
    private final PeerNetwork peers;
    private final ConsensusState consensus;
    private final Set<Long> peersWithLowDisk = ConcurrentHashMap.newKeySet();
    private long askedNs;

    public MemberGauges(StoreAgent store, MemberFiles files, PeerNetwork peers, ConsensusState consensus) {
        this.store = store;
        this.files = files;
        this.peers = peers;
        this.consensus = consensus;
        this.askedNs = nowNs() - ASK_INTERVAL_NS;
    }

    @Override
    public long nowNs() {
        return store.clock().nowNs();
    }

    @Override
    public Size size() {
        return store.backend().size();
    }

    @Override
    public long heapBytes() {
        return store.keySpace().heapBytes();
    }

    @Override
    public DiskSpace diskSpace() {
        return files.diskSpace();
    }

    @Override
    public boolean othersHaveDiskSpace() {
        Map<Long, PeerStats> connections = peers.stats();
        List<Long> voters = consensus.membership().voters();
        List<Long> connected = voters.stream()
                .filter(id -> connections.get(id) != null && connections.get(id).isConnected())
                .toList();
        if (nowNs() - askedNs >= ASK_INTERVAL_NS) {
            askedNs = nowNs();
            connected.forEach(this::ask);
        }
        return connected.stream().filter(id -> !peersWithLowDisk.contains(id)).count() > voters.size() / 2;
    }

    /** Members of earlier releases refuse the request, and count as having space. */
    private void ask(long peerId) {
        peers.request(peerId, PeerRpcCodec.HAS_DISK_SPACE, new byte[0], PeerRpcCodec::decodeLong, (answer, failure) -> {
            if (answer != null && answer == 0) {
                peersWithLowDisk.add(peerId);
            } else {
                peersWithLowDisk.remove(peerId);
            }
        });
    }
}
