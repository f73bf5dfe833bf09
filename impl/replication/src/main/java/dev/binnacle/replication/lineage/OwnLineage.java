package dev.binnacle.replication.lineage;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The lineage of this member's log. The consensus thread keeps it up to date, and any thread may read it. */
public final class OwnLineage {
    private final LineageFile file;
    private final byte[] firstPayload;

    private volatile Terms terms;
    private volatile long commitIndex;
    private volatile Lineage ofIncomingSnapshot = Lineage.UNKNOWN;
    private boolean isLeader; // owned by the consensus thread

    /** Is replaced when a term begins or entries are removed. Any other entry only moves the last index. */
    private static final class Terms {
        final Lineage lineage;
        final TermSpan newest;
        final byte[] shortStamp;
        volatile long lastIndex;

        Terms(Lineage lineage) {
            this.lineage = lineage;
            this.newest = lineage.newest();
            this.shortStamp = new Lineage(List.of(newest.through(newest.firstIndex())), newest.firstIndex()).encode();
            this.lastIndex = newest.lastIndex();
        }
    }

    /** @param firstPayload as the core has it */
    public OwnLineage(LineageFile file, RecoveredLog log, long commitIndex, byte[] firstPayload) {
        this.file = file;
        this.firstPayload = firstPayload;
        SnapshotMeta base = log.snapshot();
        this.terms = new Terms(base.index() == 0 ? Lineage.UNKNOWN : file.load().ofSnapshot(base.index(), base.term()));
        append(log.entries());
        this.commitIndex = commitIndex;
        // A crash may have kept a write without the commit index that came with it; see awaitsFirstCommit.
        long writtenTerm = log.entries().stream()
                .filter(OwnLineage::isProposal)
                .mapToLong(Entry::term)
                .max()
                .orElse(0);
        current().spans().stream()
                .filter(span -> span.isMarked() && span.term() == writtenTerm)
                .forEach(span -> commitThrough(span.firstIndex()));
    }

    private static boolean isProposal(Entry entry) {
        return entry.kind() == EntryKind.COMMAND
                && entry.payload().length >= ProposalHeader.SIZE_BYTES
                && ProposalHeader.proposerId(entry.payload()) != ProposalHeader.NO_PROPOSER;
    }

    public Lineage current() {
        long committed = commitIndex; // comes first, because all later terms still have these entries
        Terms now = terms;
        return new Lineage(now.lineage.extendedTo(now.lastIndex).spans(), committed);
    }

    public Lineage committed() {
        Lineage now = current();
        return now.through(now.commitIndex());
    }

    // ---- the consensus thread

    /**
     * Whether this member leads, and has not yet committed its first entry. Writes wait for that, as the followers do
     * anyway. Each disk that has a write then also says that the term of the write has a committed entry, and so
     * its member never helps a diverged log to replace it.
     */
    public boolean awaitsFirstCommit() {
        return isLeader && commitIndex < terms.newest.firstIndex();
    }

    boolean isLeader() {
        return isLeader;
    }

    /** Whether the log ends in this term, and the first entry of it is committed. */
    boolean isSettledIn(long term) {
        TermSpan newest = terms.newest;
        return newest.term() == term && newest.firstIndex() <= commitIndex;
    }

    /** Names only the first entry of the newest term, as committed. */
    byte[] shortStamp() {
        return terms.shortStamp;
    }

    void onOutput(Output output) {
        switch (output) {
            case Output.Persist persist -> {
                append(persist.entries());
                HardState hardState = persist.hardState();
                if (hardState != null) {
                    commitThrough(hardState.commitIndex());
                }
            }
            case Output.Apply(var entries) -> commitThrough(entries.getLast().index());
            case Output.Transition transition -> {
                isLeader = transition.to() == RoleName.LEADER;
                if (isLeader) { // a leader sends its first entry before it persists it
                    append(List.of(new Entry(terms.lastIndex + 1, transition.term(), EntryKind.NOOP, firstPayload)));
                }
            }
            case Output.Send _,
                    Output.ServeRead _,
                    Output.ReadFailed _,
                    Output.ProposalsDropped _,
                    Output.ChangeDropped _,
                    Output.MembershipChanged _,
                    Output.ReadEntries _,
                    Output.ReadSnapshotChunk _,
                    Output.StoreSnapshotChunk _,
                    Output.RestoreSnapshot _,
                    Output.LogLost _,
                    Output.ImpossibleMessage _ -> {}
        }
    }

    /** The entries up to this one must never be replaced. Any thread may call this before the core has started. */
    public void commitThrough(long index) {
        if (index > commitIndex) {
            commitIndex = index;
        }
    }

    void onRestored(SnapshotMeta snapshot) {
        terms = new Terms(ofIncomingSnapshot.ofSnapshot(snapshot.index(), snapshot.term()));
        commitThrough(snapshot.index());
    }

    private void append(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        if (entries.get(0).index() <= terms.lastIndex) {
            terms = new Terms(current().through(entries.get(0).index() - 1));
        }
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.term() != terms.newest.term()) {
                TermSpan next = new TermSpan(entry.term(), LeaderMark.of(entry), entry.index(), entry.index());
                terms = new Terms(terms.lineage.extendedTo(entry.index() - 1).with(next));
            }
        }
        terms.lastIndex = entries.getLast().index();
    }

    // ---- before the log loses entries

    /** Tells whether the log may be compacted up to an entry of this term. The file is written once in a term. */
    public CompletionStage<Boolean> saveThrough(long term, Executor fileWorker) {
        return file.has(term)
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.supplyAsync(() -> file.has(term) || file.save(committed()), fileWorker);
    }

    /** Runs on the worker for files, before a snapshot replaces the log. Returns whether it may. */
    public boolean saveForSnapshot(SnapshotMeta snapshot, Lineage ofLeader) {
        ofIncomingSnapshot = ofLeader.ofSnapshot(snapshot.index(), snapshot.term());
        return file.save(ofIncomingSnapshot);
    }
}
