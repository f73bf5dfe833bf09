package dev.binnacle.statemachine.storage;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import java.util.List;

/** The last entry that a state machine has applied, and the members as of that entry. */
public record AppliedState(long index, long term, MemberTable table) {
    public static final AppliedState EMPTY = new AppliedState(0, 0, MemberTable.EMPTY);

    /** Ascending by unsigned id. */
    public List<ClusterMember> members() {
        return table.members();
    }

    public boolean isRemovedMember(long memberId) {
        return table.removedIds().contains(memberId);
    }
}
