package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.datadir.MemberChange;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates etcd's log entry by entry. Every entry keeps its index and its term; one without an effect becomes an
 * empty entry. See the description of this package.
 */
final class LogTranslator {
    /** The term of the entries with which etcd or its restore begins a log. The first leader has a later one. */
    static final long FOUNDING_TERM = 1;

    private static final byte[] NO_PAYLOAD = {};

    private final Source source;
    private final EtcdLog log;
    private final EtcdMembers members;
    private final V2Keys v2Keys;
    private final LogTail tail;
    private long commitIndex;
    private @Nullable AppliedState applied;

    /**
     * The log of this member, and its state at the index that the database has.
     *
     * @param start the position that {@code entries} follow
     */
    record TranslatedLog(HardState hardState, SnapshotMeta start, List<Entry> entries, AppliedState applied) {
        long lastTerm() {
            return entries.isEmpty() ? start.term() : entries.getLast().term();
        }
    }

    /**
     * The last entry that the database has.
     *
     * @param removed ids of the members that were removed before
     */
    record AppliedState(long index, long term, List<ClusterMember> members, Set<Long> removed) {}

    /**
     * @param appliedIndex last entry that the database has
     * @param startIndex the new log has no entry up to this index; at most {@code appliedIndex}
     * @param heapBytesMax of the new log, unless the entries that are not known to be committed take more
     */
    record Source(
            SnapshotPosition snapshot,
            EtcdLog log,
            RequestTranslator requests,
            long appliedIndex,
            long startIndex,
            long heapBytesMax) {}

    LogTranslator(Source source) {
        SnapshotPosition snapshot = source.snapshot;
        this.source = source;
        this.log = source.log;
        this.members = snapshot.members().copy();
        this.v2Keys = snapshot.v2Keys().copy();
        this.tail = new LogTail(
                new SnapshotMeta(snapshot.index(), snapshot.term(), MembershipCodec.membershipOf(members.list())));
        // etcd does not write every new commit index, but the database has only committed entries.
        this.commitIndex = Math.max(log.hardState().getCommit(), source.appliedIndex);
    }

    /** @param unapplied receives each entry that the database does not have */
    TranslatedLog translate(EntryConsumer<Entry> unapplied) throws IOException {
        long appliedIndex = source.appliedIndex;
        reach(tail.start().index(), tail.start().term());
        log.entries().forEach(entry -> {
            Entry translated = translateEntry(entry);
            keep(translated);
            if (entry.getIndex() > appliedIndex) {
                unapplied.accept(translated);
            }
        });
        if (applied == null) {
            throw new IOException("the write-ahead log ends at entry " + log.lastIndex()
                    + ", but the database has entry "
                    + appliedIndex + ": the end of the log is lost; remove this member from the cluster and add it"
                    + " again, or restore a snapshot");
        }
        Optional<String> v2Key = v2Keys.anyKey();
        if (v2Key.isPresent()) {
            throw new IOException(
                    "it has keys of the v2 API, which Binnacle does not serve, such as " + v2Key.get()
                            + "; copy them to the v3 API, and delete their directory with etcd first (ETCDCTL_API=2 etcdctl rm --recursive)");
        }
        HardState hardState = hardState();
        List<Entry> entries = tail.entries();
        Invariant.check(
                tail.start().index() + entries.size() == log.lastIndex(), "the new log ends where etcd's log ends");
        Invariant.check(tail.start().index() <= commitIndex, "the new log has every entry that may be uncommitted");
        return new TranslatedLog(hardState, tail.start(), entries, applied);
    }

    private void keep(Entry entry) {
        // A cluster starts with one entry for each member. They are committed, because all members start with the same.
        if (entry.term() == FOUNDING_TERM && entry.kind() == EntryKind.CONFIGURATION) {
            commitIndex = Math.max(commitIndex, entry.index());
        }
        tail.add(entry);
        tail.shrinkTo(0, source.startIndex);
        tail.shrinkTo(source.heapBytesMax, commitIndex);
        reach(entry.index(), entry.term());
    }

    private void reach(long index, long term) {
        if (index == source.appliedIndex) {
            applied = new AppliedState(index, term, members.list(), members.removed());
        }
    }

    private Entry translateEntry(WalEntry entry) throws IOException {
        try {
            return switch (entry.getType()) {
                case NORMAL -> translateRequest(entry);
                case MEMBER_CHANGE -> translateChange(entry);
                case UNRECOGNIZED -> throw new IOException("its type " + entry.getTypeValue() + " is unknown");
            };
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
        // etcd 3.5.1 to 3.5.19 do not store in their database what a member publishes, so the log must tell.
        boolean mayPublish = request.hasV2() || request.hasMemberAttributesSet();
        if (entry.getIndex() <= source.startIndex && !mayPublish) {
            return emptyEntry(entry);
        }
        Optional<Command> translated = source.requests.translate(entry.getIndex(), request);
        if (translated.orElse(null) instanceof Command.ChangeMembers command
                && command.change() instanceof MemberCommand.PublishMember publish) {
            members.publish(publish);
        }
        return translated
                .map(command -> new Entry(entry.getIndex(), entry.getTerm(), EntryKind.COMMAND, payload(command)))
                .orElseGet(() -> emptyEntry(entry));
    }

    private Entry translateChange(WalEntry entry) throws IOException {
        return members.apply(MemberChange.parseFrom(entry.getData()))
                .map(change -> new ConfigurationChange(
                        change.kind(), members.serverId(change.memberId()), payload(change.command())))
                .map(change -> new Entry(entry.getIndex(), entry.getTerm(), EntryKind.CONFIGURATION, change.encode()))
                .orElseGet(() -> emptyEntry(entry));
    }

    private static Entry emptyEntry(WalEntry entry) {
        return new Entry(entry.getIndex(), entry.getTerm(), EntryKind.NOOP, NO_PAYLOAD);
    }

    private static byte[] payload(Command command) {
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, CommandCodec.encode(command));
    }

    private HardState hardState() throws IOException {
        long term = Math.max(log.hardState().getTerm(), tail.lastTerm());
        long vote = term == log.hardState().getTerm()
                ? members.serverId(log.hardState().getVote())
                : HardState.NONE;
        if (commitIndex > log.lastIndex()) {
            throw new IOException("the write-ahead log ends at entry " + log.lastIndex() + ", but entry " + commitIndex
                    + " was committed: the end of the log is lost; remove this member from the cluster and add it"
                    + " again, or restore a snapshot");
        }
        return new HardState(term, vote, commitIndex);
    }
}
