package dev.binnacle.replication.healing;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Contact;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds each Raft server to one data dir. At their first contact two members store each other's data dir id, before
 * they exchange a message. A member that comes with another data dir, or an older generation, is refused and learns
 * that it has lost its data. Members with different restore ids refuse each other.
 * {@link ServingRules#admit} decides. Thread-safe.
 */
public final class PeerAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAdmission.class);
    private static final KnownDataDir UNKNOWN = new KnownDataDir(0, 0);

    private final RecordWriter writer;
    private final URI ownUrl;
    private final Supplier<List<ClusterMember>> members;
    private final BooleanSupplier hasWrites;
    private final Consumer<DataLostException> onLoss;

    // Written under the lock. Handshakes of known peers only read, so that they never wait for the disk.
    private volatile DataDirRecord record;
    private volatile boolean isLost;
    private volatile boolean hasReportedRefusal;
    private volatile String refusal = "";
    private volatile BooleanSupplier isOrderConfirmed = () -> false;

    /** Replaces the record on disk, atomically and durably. */
    public interface RecordWriter {
        void write(byte[] bytes) throws IOException;
    }

    /** @param members as this member has applied them */
    public PeerAdmission(
            DataDirRecord record,
            RecordWriter writer,
            URI ownUrl,
            Supplier<List<ClusterMember>> members,
            BooleanSupplier hasWrites,
            Consumer<DataLostException> onLoss) {
        this.record = record;
        this.writer = writer;
        this.ownUrl = ownUrl;
        this.members = members;
        this.hasWrites = hasWrites;
        this.onLoss = onLoss;
    }

    public DataDirRecord record() {
        return record;
    }

    List<ClusterMember> members() {
        return members.get();
    }

    public boolean hasWrites() {
        return hasWrites.getAsBoolean();
    }

    byte[] introductionFor(long peerId, Release release, Lineage lineage) {
        String url = ownUrl.toASCIIString();
        KnownDataDir expected = expectedOf(peerId);
        return new Introduction(own(), isNew(), expected, hasStarted(peerId), url, record.restoreId(), release, lineage)
                .encode();
    }

    /**
     * Whether both logs began in the same founding or restore, so that only a disk that went back can have parted them.
     * Each of two such logs may have given out generations that the other does not know.
     */
    boolean sharesOrigin(long peerId, Introduction peer, boolean sharesElection) {
        KnownDataDir expected = expectedOf(peerId);
        // m2 has healed in one log only. It has an older generation in the other log, yet has lost nothing there.
        boolean knowEachOther = knows(peerId) && (peer.expected().id() != 0 || peer.hasReceiverStarted());
        boolean isPeerOther = hasForgotten(peer.own(), peer.isNew(), expected, hasStarted(peerId))
                && !(knowEachOther && expected.generation() > 0);
        boolean isSelfOther = hasForgotten(own(), isNew(), peer.expected(), peer.hasReceiverStarted())
                && !(knowEachOther && peer.expected().generation() > 0);
        // m1 has returned to a snapshot from before it was healed, and from before it had met anybody. Its peers know
        // another data dir, but the mark of an election that both logs have shows that m1 is not a new cluster.
        return record.restoreId() == peer.restoreId() && (sharesElection || (!isPeerOther && !isSelfOther));
    }

    boolean admits(long peerId, byte[] bytes) {
        Introduction peer = Introduction.decode(bytes).orElse(null);
        if (isLost || peer == null) {
            return false;
        }
        Contact contact = contactWith(peerId, peer);

        Action action = ServingRules.admit(state(), contact);
        switch (action) {
            case SERVE -> {
                refusal = "";
                // A member that believes it is alone must still be able to ask this peer for its data.
                return hasMet(peerId, peer)
                        || store(known -> known.withPeer(peerId, peer.own())
                                .withPeerUrls(known.peerUrls().isEmpty() ? peer.urls() : known.peerUrls()));
            }
            case HEAL, PAUSE, SET_ASIDE -> {
                String finding = contact == Contact.PEER_RESTORED
                        ? " has restored data"
                        : " knows this member with another data dir";
                giveUp(new DataLostException(action, "member " + Long.toHexString(peerId) + finding, peer.urls()));
            }
            default -> refuse(contact, peerId, peer);
        }
        return false;
    }

    private Contact contactWith(long peerId, Introduction peer) {
        // m2 has lost its disk, and has started again as a founder. It has forgotten its votes, and must not vote.
        if (hasForgotten(peer.own(), peer.isNew(), expectedOf(peerId), hasStarted(peerId))) {
            return Contact.PEER_LOST;
        }
        boolean isSameRestore = peer.restoreId() == record.restoreId();
        // The peer has no objection to this data dir. The restore ids must still be equal: m1 and m2 were restored
        // from different backups, and have the same indexes and terms for other data.
        if (!hasForgotten(own(), isNew(), peer.expected(), peer.hasReceiverStarted())) {
            return isSameRestore
                    ? Contact.MATCHING
                    : peer.restoreId() != 0 ? Contact.PEER_RESTORED : Contact.SELF_RESTORED;
        }
        // The operator has restored m1 while m2 still runs. m2 knows the former data dir of m1, but a healing would
        // undo the restore. If the same backup was restored before, m2 even has the same restore id, and only the fact
        // that m1 has never met this data dir of m2 tells them apart.
        if ((record.restoreId() != 0 && !isSameRestore)
                || (record.origin() == Origin.RESTORED && !hasMet(peerId, peer))) {
            return Contact.PRE_RESTORE;
        }
        // kubeadm's m1 lists only itself, so after the loss of its disk it has begun a cluster in which m2 is a
        // stranger.
        // A member that has only lost its record has forgotten whom it has met too, but its database still lists m2.
        boolean isStranger = !knows(peerId)
                && (record.origin() == Origin.EMPTY || ClusterMember.find(members.get(), peerId) == null);
        return isStranger ? Contact.STRANGER : Contact.SELF_LOST;
    }

    private MemberState state() {
        // The only member of a cluster can acknowledge a write at any moment, so its survey decides.
        if (record.peers().isEmpty() && members.get().size() == 1) {
            return MemberState.LONE_WRITTEN;
        } else if (hasWrites()) {
            return MemberState.SHARED;
        }
        // m1 has started empty while the restored m2 and m3 were off, and has only the entries from its flags. A member
        // that has served, healed or was restored has more than that, even if it has met nobody.
        boolean isUnused = record.peers().isEmpty()
                && record.origin() == Origin.EMPTY
                && record.generation() == 0
                && members.get().stream().noneMatch(ClusterMember::hasStarted);
        return isUnused ? MemberState.UNMET : MemberState.SHARED_UNWRITTEN;
    }

    private void refuse(Contact contact, long peerId, Introduction peer) {
        var values = Map.of("id", Long.toHexString(peerId), "url", peer.peerUrl(), "release", peer.release());
        refusal = Explanations.of("peer." + contact, values::get);
        // A peer that has lost its data heals by itself, and so does a lone member without writes.
        if (!hasReportedRefusal && contact != Contact.PEER_LOST && (contact != Contact.STRANGER || hasWrites())) {
            hasReportedRefusal = true;
            LOG.error("{}", refusal);
        }
    }

    /** That member asks for its data. The health checks show this only while there is no leader. */
    void onLossOf(long memberId) {
        if (refusal.isEmpty()) {
            refusal = Explanations.of("peer.asks", id -> Long.toHexString(memberId));
        }
    }

    /** Why the last peer was refused; empty if one was admitted since. */
    String refusal() {
        return refusal;
    }

    /** Whether the member with {@code actual} is not the one that another member knows. */
    private static boolean hasForgotten(KnownDataDir actual, boolean isNew, KnownDataDir expected, boolean hasStarted) {
        // Only the leader gives out generations, each once. An older one is the volume that m2 had before its healing.
        // A newer one means that m2 has healed while the other member was off.
        if (actual.generation() != expected.generation()) {
            return actual.generation() < expected.generation();
        }
        // The two have met, and m2 has been emptied since.
        if (expected.id() != 0) {
            return actual.id() != expected.id();
        }
        // m3 has never met m2, but has the entry with which m2 published itself through m1. Nobody does that without
        // contact, so an m2 that has met nobody has been emptied since.
        return actual.generation() == 0 && isNew && hasStarted;
    }

    /**
     * A request for a new generation may be committed after the member has started again with its former files. Its
     * connections are open by then, so no handshake tells it.
     */
    void onAddressedAs(int generation) {
        if (generation > record.generation() && !isLost) {
            giveUp(new DataLostException("the cluster has replaced the data dir of this member"));
        }
    }

    /** Otherwise {@link #admits} may have to store that introduction. */
    boolean hasMet(long peerId, Introduction peer) {
        return peer.own().equals(record.peers().get(peerId));
    }

    void giveUp(DataLostException loss) {
        isLost = true;
        onLoss.accept(loss);
    }

    KnownDataDir own() {
        return new KnownDataDir(record.generation(), record.id());
    }

    private boolean isNew() {
        return record.origin() != Origin.EARLIER && record.peers().isEmpty();
    }

    private KnownDataDir expectedOf(long peerId) {
        KnownDataDir met = record.peers().getOrDefault(peerId, UNKNOWN);
        ClusterMember member = ClusterMember.find(members.get(), peerId);
        // m2 has healed with the help of m1, and m3 has only applied that change. So m3 awaits a data dir of any id.
        return member != null && member.generation() > met.generation()
                ? new KnownDataDir(member.generation(), 0)
                : met;
    }

    private boolean hasStarted(long peerId) {
        ClusterMember member = ClusterMember.find(members.get(), peerId);
        return member != null && member.hasStarted();
    }

    /** Whether this member has any sign that the other one has run. */
    boolean knows(long peerId) {
        return record.peers().containsKey(peerId) || hasStarted(peerId);
    }

    /** Remembers where the other members are, for the day when the database is lost, and whether the flag is gone. */
    public void recordRun(long ownId, List<ClusterMember> all, boolean forcesNewCluster) {
        UnaryOperator<DataDirRecord> change =
                known -> known.afterRun(forcesNewCluster).withPeerUrls(DataDirRecord.urlsOfOthers(all, ownId));
        if (!change.apply(record).equals(record)) {
            store(change);
        }
    }

    /**
     * From now on the member knows whether a client has confirmed its order, and records that. Comes before the first
     * entry is applied.
     *
     * @param lastWriteIndex of a client, in the log of {@code opened}
     */
    public void followOrder(MemberStorage<?> opened, long lastWriteIndex, ApplyAgent<?> applier, Executor fileWorker) {
        Runnable note = () -> fileWorker.execute(() -> store(known -> known.with(Note.CONFIRMED, true)));
        isOrderConfirmed = new OrderConfirmation(opened, lastWriteIndex, applier, note)::isConfirmed;
    }

    boolean isOrderConfirmed() {
        return isOrderConfirmed.getAsBoolean();
    }

    private synchronized boolean store(UnaryOperator<DataDirRecord> change) {
        DataDirRecord next = change.apply(record);
        Invariant.check(
                next.id() == record.id() && next.generation() == record.generation(),
                "a running member keeps its data dir");
        try {
            writer.write(next.encode());
            record = next;
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "cannot record the other members in the data dir; a new peer is refused until that works: {}",
                    e.toString());
            return false;
        }
    }
}
