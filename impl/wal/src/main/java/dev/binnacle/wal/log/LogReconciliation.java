package dev.binnacle.wal.log;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import java.util.function.Supplier;

/**
 * Makes the log match the state machine when a member starts. Both are stored independently, so after a crash the log
 * may end before the state machine's applied index: a snapshot was installed but the log was not yet reset, or a quorum
 * of other members committed entries that were not yet durable in this log. In these cases the log is reset to the
 * applied index.
 */
public final class LogReconciliation {
    private LogReconciliation() {}

    /**
     * The state machine at the start of the member.
     *
     * @param appliedTerm term of the entry at {@code appliedIndex}
     * @param membership called only if the log is reset
     */
    public record AppliedState(long appliedIndex, long appliedTerm, Supplier<Membership> membership) {}

    /**
     * Returns the log that the Raft core starts from: {@code recovered} itself if it matches the state machine.
     *
     * @param recovered the content of {@code log}
     * @throws IllegalStateException if the state machine is older than the log's snapshot, so that entries are missing
     */
    public static RecoveredLog reconcile(WriteAheadLog log, RecoveredLog recovered, AppliedState state) {
        long appliedIndex = state.appliedIndex();
        if (appliedIndex < recovered.snapshot().index()) {
            throw new IllegalStateException("the database ends at entry " + appliedIndex
                    + " but the log begins after entry "
                    + recovered.snapshot().index() + ": the database is older than the log");
        }
        // A crash between the two writes below leaves a reset log with its former term.
        boolean isHalfReset =
                recovered.entries().isEmpty() && recovered.hardState().term() < state.appliedTerm();
        // The index alone is not enough: the log may have diverged from the entries that the state machine applied.
        if (!isHalfReset
                && appliedIndex <= recovered.lastIndex()
                && recovered.termAt(appliedIndex) == state.appliedTerm()) {
            return recovered;
        }
        SnapshotMeta meta = new SnapshotMeta(
                appliedIndex, state.appliedTerm(), state.membership().get());
        log.resetTo(meta);
        HardState hardState = hardStateAfterReset(meta, recovered.hardState());
        log.append(hardState, List.of());
        log.force();
        return new RecoveredLog(hardState, meta, List.of(), recovered.identity());
    }

    /** A new term starts without a vote: if this member had voted in that term, the log would contain the vote. */
    private static HardState hardStateAfterReset(SnapshotMeta meta, HardState previous) {
        return previous.term() >= meta.term()
                ? new HardState(previous.term(), previous.votedFor(), Math.max(previous.commitIndex(), meta.index()))
                : new HardState(meta.term(), HardState.NONE, meta.index());
    }
}
