package dev.binnacle.replication.apply;

import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.List;

/**
 * A {@link StateMachine} or its database has broken its contract, so the member stops. Replication checks the stored
 * position and members at a start, after each change of the members, and after each snapshot from the leader. It also
 * checks that each command has a result, and that a flush covers the applied entries.
 */
public final class ContractException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public ContractException(String breach) {
        super("the state machine has broken its contract: " + breach);
    }

    /** Fails unless the database has the position and the members, with their generations, that Raft has. */
    static void requireStored(SnapshotMeta expected, AppliedState stored, String occasion) {
        if (stored.index() != expected.index() || stored.term() != expected.term()) {
            throw new ContractException("after " + occasion + ", its database is at entry " + stored.index()
                    + " of term " + stored.term() + ", not at entry " + expected.index() + " of term " + expected.term()
                    + "; it must store the position of each entry");
        }
        Membership membership = MembershipCodec.membershipOf(stored.members());
        if (!membership.equals(expected.membership())) {
            throw new ContractException("after " + occasion + ", its database has " + describe(membership) + ", not "
                    + describe(expected.membership())
                    + "; it must store the members with their generations, and include them in each snapshot");
        }
    }

    /** Fails if a database has lost the members that it had when the log was compacted. */
    public static void requireMembersAtStart(SnapshotMeta startOfLog, AppliedState stored) {
        if (stored.members().isEmpty() && !startOfLog.membership().all().isEmpty()) {
            throw new ContractException(
                    "its database has no members at entry " + stored.index() + ", although the log begins with "
                            + describe(startOfLog.membership()) + "; it must keep the members over a restart");
        }
    }

    private static String describe(Membership membership) {
        return "the voters " + hex(membership.voters()) + " and the learners " + hex(membership.learners());
    }

    private static List<String> hex(List<Long> serverIds) {
        return serverIds.stream().map(Long::toHexString).toList();
    }
}
