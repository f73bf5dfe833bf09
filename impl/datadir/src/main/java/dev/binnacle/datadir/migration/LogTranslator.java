package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.datadir.MembershipCodec;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.etcd.datadir.MemberChange;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates etcd's log entry by entry. Every entry keeps its index and its term; one without an effect becomes an
 * empty entry. See the description of this package.
 */
final class LogTranslator {
    private static final byte[] NO_PAYLOAD = {};

    private final SnapshotPosition snapshot;
    private final EtcdLog log;
    private final EtcdMembers members;
    private final V2Keys v2Keys;
    private final RequestTranslator requests;
    private final long appliedIndex;
    private final long startIndex;

    private final List<Entry> entries = new ArrayList<>();
    private @Nullable SnapshotMeta start;
    private @Nullable AppliedState applied;

    /**
     * The log of this member, and its state at the index that the database has.
     *
     * @param start the position that {@code entries} follow
     */
    record TranslatedLog(HardState hardState, SnapshotMeta start, List<Entry> entries, AppliedState applied) {}

    /**
     * The last entry that the database has.
     *
     * @param removed ids of the members that were removed before
     */
    record AppliedState(long index, long term, List<ClusterMember> members, Set<Long> removed) {}

    /**
     * @param appliedIndex last entry that the database has
     * @param startIndex the entries after this index are translated; at most {@code appliedIndex}
     */
    LogTranslator(
            SnapshotPosition snapshot, EtcdLog log, RequestTranslator requests, long appliedIndex, long startIndex) {
        this.snapshot = snapshot;
        this.log = log;
        this.members = snapshot.members();
        this.v2Keys = new V2Keys(snapshot.v2Keys());
        this.requests = requests;
        this.appliedIndex = appliedIndex;
        this.startIndex = Math.max(startIndex, snapshot.index());
    }

    TranslatedLog translate() throws IOException {
        reach(snapshot.index(), snapshot.term());
        for (WalEntry entry : log.entries()) {
            translate(entry);
            reach(entry.getIndex(), entry.getTerm());
        }
        if (start == null || applied == null) {
            throw new IOException("the write-ahead log ends at entry " + lastIndex() + ", but the database has entry "
                    + appliedIndex + ": the end of the log is lost; remove this member from the cluster and add it"
                    + " again, or restore a snapshot");
        }
        if (!v2Keys.paths().isEmpty()) {
            throw new IOException("it has keys of the v2 API, which Binnacle does not serve, such as "
                    + v2Keys.paths().iterator().next() + "; copy them to the v3 API and delete them with etcd first");
        }
        return new TranslatedLog(hardState(start.term()), start, entries, applied);
    }

    private void reach(long index, long term) {
        if (index == startIndex) {
            start = new SnapshotMeta(index, term, MembershipCodec.membershipOf(members.list()));
        }
        if (index == appliedIndex) {
            applied = new AppliedState(index, term, members.list(), members.removed());
        }
    }

    private long lastIndex() {
        return snapshot.index() + log.entries().size();
    }

    private void translate(WalEntry entry) throws IOException {
        try {
            Entry translated = switch (entry.getType()) {
                case NORMAL -> translateRequest(entry);
                case MEMBER_CHANGE -> translateChange(entry);
                case UNRECOGNIZED -> throw new IOException("its type " + entry.getTypeValue() + " is unknown");
            };
            if (entry.getIndex() > startIndex) {
                entries.add(translated);
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "entry " + entry.getIndex() + " of the write-ahead log cannot be translated: " + e.getMessage(), e);
        }
    }

    private Entry translateRequest(WalEntry entry) throws IOException {
        ByteString data = entry.getData();
        if (data.isEmpty()) {
            return emptyEntry(entry);
        }
        RaftRequest request = RequestTranslator.decode(data);
        v2Keys.apply(request.getV2());
        return requests.translate(entry.getIndex(), request)
                .map(command -> new Entry(entry.getIndex(), entry.getTerm(), EntryKind.COMMAND, payload(command)))
                .orElseGet(() -> emptyEntry(entry));
    }

    private Entry translateChange(WalEntry entry) throws IOException {
        return members.apply(MemberChange.parseFrom(entry.getData()))
                .map(change -> new ConfigurationChange(change.kind(), change.memberId(), payload(change.command())))
                .map(change -> new Entry(entry.getIndex(), entry.getTerm(), EntryKind.CONFIGURATION, change.encode()))
                .orElseGet(() -> emptyEntry(entry));
    }

    private static Entry emptyEntry(WalEntry entry) {
        return new Entry(entry.getIndex(), entry.getTerm(), EntryKind.NOOP, NO_PAYLOAD);
    }

    private static byte[] payload(Command command) {
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, CommandCodec.encode(command));
    }

    /** etcd does not write every new commit index, but the database has only committed entries. */
    private HardState hardState(long startTerm) throws IOException {
        long lastTerm =
                entries.isEmpty() ? startTerm : entries.get(entries.size() - 1).term();
        long term = Math.max(log.hardState().getTerm(), lastTerm);
        long vote = term == log.hardState().getTerm() ? log.hardState().getVote() : HardState.NONE;
        long commitIndex = Math.max(Math.max(log.hardState().getCommit(), appliedIndex), foundingCount());
        if (commitIndex > lastIndex()) {
            throw new IOException("the write-ahead log ends at entry " + lastIndex() + ", but entry " + commitIndex
                    + " was committed: the end of the log is lost; remove this member from the cluster and add it"
                    + " again, or restore a snapshot");
        }
        return new HardState(term, vote, commitIndex);
    }

    /** A cluster starts with one entry for each member. They are committed, because all members start with the same. */
    private long foundingCount() {
        long count = 0;
        for (Entry entry : entries) {
            if (entry.index() != count + 1 || entry.kind() != EntryKind.CONFIGURATION) {
                return count;
            }
            count++;
        }
        return count;
    }
}
