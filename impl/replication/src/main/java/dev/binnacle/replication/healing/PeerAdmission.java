package dev.binnacle.replication.healing;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.transport.PeerUrl;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds each Raft server to one data dir. At their first contact two members store each other's data dir id, before
 * they exchange a message. A member that comes with another data dir, or an older generation, is refused and learns
 * that it has lost its data. Members of different histories refuse each other.
 * spec: LostDisk!Accepts. Thread-safe.
 */
public final class PeerAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAdmission.class);
    private static final KnownDataDir UNKNOWN = new KnownDataDir(0, 0);

    private final RecordWriter writer;
    private final URI ownUrl;
    private final Supplier<List<ClusterMember>> members;
    private final Supplier<ClientWrites> writes;
    private final Consumer<DataLostException> onLoss;
    // Written under the lock. Handshakes of known peers only read, so that they never wait for the disk.
    private volatile DataDirRecord record;
    private volatile boolean isLost;
    private volatile boolean hasReportedRefusal;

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
            Supplier<ClientWrites> writes,
            Consumer<DataLostException> onLoss) {
        this.record = record;
        this.writer = writer;
        this.ownUrl = ownUrl;
        this.members = members;
        this.writes = writes;
        this.onLoss = onLoss;
    }

    public DataDirRecord record() {
        return record;
    }

    byte[] introductionFor(long peerId, Release release, Lineage lineage) {
        return new Introduction(
                        own(),
                        isNew(),
                        expectedOf(peerId),
                        hasStarted(peerId),
                        ownUrl.toASCIIString(),
                        record.history(),
                        release,
                        lineage)
                .encode();
    }

    /** Whether {@link #admits} may have to store this introduction. */
    boolean isFirstContact(long peerId, byte[] bytes) {
        return peerId != 0
                && Introduction.decode(bytes)
                        .filter(peer -> !hasMet(peerId, peer))
                        .isPresent();
    }

    /**
     * Whether both logs began in the same founding or restore, so that only a disk that went back can have parted them.
     * Each of two such histories may have given out generations that the other does not know.
     */
    boolean sharesOrigin(long peerId, Introduction peer) {
        KnownDataDir expected = expectedOf(peerId);
        boolean knowEachOther = knows(peerId) && (peer.expected().id() != 0 || peer.hasReceiverStarted());
        boolean isPeerOther = hasForgotten(peer.own(), peer.isNew(), expected, hasStarted(peerId))
                && !(knowEachOther && expected.generation() > 0);
        boolean isSelfOther = hasForgotten(own(), isNew(), peer.expected(), peer.hasReceiverStarted())
                && !(knowEachOther && peer.expected().generation() > 0);
        return record.history() == peer.history() && !isPeerOther && !isSelfOther;
    }

    boolean admits(long peerId, byte[] bytes) {
        Introduction peer = Introduction.decode(bytes).orElse(null);
        if (peer == null || isLost || hasForgotten(peer.own(), peer.isNew(), expectedOf(peerId), hasStarted(peerId))) {
            return false;
        }
        boolean knowsDataDirs = peer.own().id() != 0;
        if (knowsDataDirs && hasForgotten(own(), isNew(), peer.expected(), peer.hasReceiverStarted())) {
            // An operator who restores members one after the other does not want the others to bring the old data back.
            boolean isOfFormerCluster = (record.history() != 0 && peer.history() != record.history())
                    || (record.origin() == DataDirRecord.Origin.RESTORED && !hasMet(peerId, peer));
            if (!isOfFormerCluster) {
                onKnownWithOtherDataDir(peerId, peer);
            } else {
                reportRefusal(peerId, "it knows this member from before the restore");
            }
            return false;
        }
        if (peer.history() != record.history()) {
            onOtherHistory(peerId, peer);
            return false;
        }
        return hasMet(peerId, peer) || store(known -> known.withPeer(peerId, peer.own()));
    }

    /**
     * A peer that has never been part of this member's history belongs to a former cluster with the same flags. Only an
     * operator knows which of the two clusters counts, so this member gives way only while it has little to lose.
     */
    private void onKnownWithOtherDataDir(long peerId, Introduction peer) {
        String finding = "member " + Long.toHexString(peerId) + " knows this member with another data dir";
        // A member that has lost its record has also forgotten whom it has met.
        boolean isStranger = !knows(peerId)
                && (record.origin() == DataDirRecord.Origin.EMPTY || ClusterMember.find(members.get(), peerId) == null);
        boolean isAlone = record.peers().isEmpty();
        ClientWrites written = isStranger ? writes.get() : ClientWrites.NONE;
        if (written == ClientWrites.LASTING || (written == ClientWrites.OF_FIRST_MOMENTS && !isAlone)) {
            reportOnce(finding + ", but this member has since acknowledged writes in a cluster of its own. Both keep"
                    + " their data. Stop the former cluster (" + peer.peerUrl() + "), or give up the writes of this"
                    + " one: start this member with an empty data dir while the former members run");
        } else if (isUnused() && record.history() == 0) {
            giveUp(DataLostException.ofUnusedFiles(finding, urlsOf(peer)));
        } else if (isStranger && !isAlone) {
            giveUp(DataLostException.ofFormerCluster(finding, urlsOf(peer)));
        } else {
            giveUp(new DataLostException(finding, urlsOf(peer)));
        }
    }

    /** Whether the member with {@code actual} is not the one that another member knows. */
    private static boolean hasForgotten(KnownDataDir actual, boolean isNew, KnownDataDir expected, boolean hasStarted) {
        if (actual.generation() != expected.generation()) {
            return actual.generation() < expected.generation(); // only the leader gives out generations, each once
        }
        if (expected.id() != 0) {
            return actual.id() != 0 && actual.id() != expected.id();
        }
        return actual.generation() == 0 && isNew && hasStarted; // nobody publishes itself without contact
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

    private boolean hasMet(long peerId, Introduction peer) {
        return peer.own().equals(record.peers().get(peerId));
    }

    /** A member that has only the first entries from its flags loses nothing if it joins restored members. */
    private boolean isUnused() {
        return record.origin() == DataDirRecord.Origin.EMPTY
                && record.generation() == 0
                && isNew()
                && members.get().stream().noneMatch(ClusterMember::hasStarted);
    }

    private void onOtherHistory(long peerId, Introduction peer) {
        if (isUnused() && peer.history() != 0) {
            giveUp(DataLostException.ofUnusedFiles(
                    "member " + Long.toHexString(peerId) + " has restored data, and this member has none",
                    urlsOf(peer)));
        } else {
            reportRefusal(
                    peerId,
                    "its data has another history: only one of the two members was restored, or they were restored"
                            + " from different backups or with different programs");
        }
    }

    private void reportRefusal(long peerId, String reason) {
        reportOnce("member " + Long.toHexString(peerId) + " is refused, because " + reason + ". Both keep their data."
                + " Restore the same backup on every member, or start those whose data you no longer want with an"
                + " empty data dir");
    }

    private void reportOnce(String refusal) {
        if (!hasReportedRefusal) {
            hasReportedRefusal = true;
            LOG.error("{}", refusal);
        }
    }

    void giveUp(DataLostException loss) {
        isLost = true;
        onLoss.accept(loss);
    }

    static List<URI> urlsOf(Introduction peer) {
        try {
            URI url = URI.create(peer.peerUrl());
            PeerUrl.requireValid(url);
            return List.of(url);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private KnownDataDir own() {
        return new KnownDataDir(record.generation(), record.id());
    }

    private boolean isNew() {
        return record.origin() != DataDirRecord.Origin.EARLIER && record.peers().isEmpty();
    }

    private KnownDataDir expectedOf(long peerId) {
        KnownDataDir met = record.peers().getOrDefault(peerId, UNKNOWN);
        ClusterMember member = ClusterMember.find(members.get(), peerId);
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

    /** Whether the other member was last seen with a release that cannot apply the replacement of a data dir. */
    boolean isOfEarlierRelease(long peerId) {
        KnownDataDir met = record.peers().get(peerId);
        return met == null ? hasStarted(peerId) && record.origin() == DataDirRecord.Origin.EARLIER : met.id() == 0;
    }

    /** Remembers where the other members are, for the day when the database is lost. */
    public void setPeerUrls(List<URI> urls) {
        if (!urls.equals(record.peerUrls())) {
            store(known -> known.withPeerUrls(urls));
        }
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
                    "cannot record the other members in the data dir; a new one is refused until that works: {}",
                    e.toString());
            return false;
        }
    }
}
