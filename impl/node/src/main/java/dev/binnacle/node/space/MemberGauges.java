package dev.binnacle.node.space;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.store.storage.StorageBackend.Size;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Measures a running member, and asks the others about their disks while its own is nearly full. */
final class MemberGauges implements SpaceLimits.Gauges {
    /** Nothing → 1 if the disk of the member is far from full, else 0. */
    static final PeerRequest<Boolean, Long> HAS_DISK_SPACE =
            new PeerRequest<>(8, PeerRpcCodec.NOTHING, PeerRpcCodec.LONG);

    private static final long ASK_INTERVAL_NS = 100_000_000L;

    private final Clock clock;
    private final StoreAgent store;
    private final MemberFiles<DurableBackend> files;
    private final PeerNetwork peers;
    private final ConsensusState consensus;
    private final Set<Long> peersWithLowDisk = ConcurrentHashMap.newKeySet();
    private long askedNs;

    MemberGauges(NodeContext node, MemberFiles<DurableBackend> files) {
        this.clock = node.clock();
        this.store = node.store();
        this.files = files;
        this.peers = node.peers();
        this.consensus = node.state();
        this.askedNs = nowNs() - ASK_INTERVAL_NS;
    }

    @Override
    public long nowNs() {
        return clock.nowNs();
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

    /** A member that does not answer counts as having space. */
    private void ask(long peerId) {
        peers.request(peerId, HAS_DISK_SPACE, true, (answer, failure) -> {
            if (answer != null && answer == 0) {
                peersWithLowDisk.add(peerId);
            } else {
                peersWithLowDisk.remove(peerId);
            }
        });
    }
}
