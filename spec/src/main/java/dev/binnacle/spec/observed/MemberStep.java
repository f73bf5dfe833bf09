package dev.binnacle.spec.observed;

import dev.binnacle.raft.RoleName;
import java.util.List;

/**
 * One step of a member of any Raft, with its state afterwards. Members are numbered from 1.
 *
 * @param line the number of trace lines before it
 * @param isStart whether the member starts from its disk
 * @param vote 0 for none
 * @param isVoteWritten false if the term and the vote are known not to be on disk yet
 * @param writtenIndex later entries are known not to be on disk yet
 */
public record MemberStep(
        int line,
        int member,
        boolean isStart,
        RoleName role,
        int term,
        int vote,
        int commitIndex,
        LogTerms log,
        boolean isVoteWritten,
        int writtenIndex,
        List<Deed> deeds) {
    public MemberStep {
        deeds = List.copyOf(deeds);
        commitIndex = Math.max(commitIndex, log.baseIndex());
    }

    public boolean isLeader() {
        return role == RoleName.LEADER;
    }

    /** Whether the running member has deleted entries, other than for a snapshot. */
    boolean truncates(LogTerms before) {
        return !isStart && !restores(before) && before.firstMissingIn(log) <= before.lastIndex();
    }

    /** Whether a snapshot has replaced the log that the member had before. */
    public boolean restores(LogTerms before) {
        return log.baseIndex() > before.baseIndex() && log.firstMissingIn(before) == log.baseIndex();
    }
}
