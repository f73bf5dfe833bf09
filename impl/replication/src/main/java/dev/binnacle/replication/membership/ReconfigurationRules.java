package dev.binnacle.replication.membership;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Which membership changes are accepted: they must fit the current members, and should not cost the quorum. */
public final class ReconfigurationRules {
    /** A member counts as healthy when it has been connected for this time (etcd's HealthInterval). */
    static final long HEALTHY_CONNECTION_MS = 5_000;

    private static final int LEARNER_READY_PERCENT = 90;

    private final int learnersMax;

    public ReconfigurationRules(int learnersMax) {
        this.learnersMax = learnersMax;
    }

    /**
     * Why a change must be refused with the members of {@code table}, if it must. The leader checks this before it
     * appends the change, with all earlier changes applied. So the membership of the core always equals that of the
     * state machine.
     */
    public Optional<RequestFailure> rejectionOf(ConfigurationChange change, MemberTable table) {
        MemberCommand command = MemberCodec.decode(change.context(), ProposalHeader.SIZE_BYTES);
        return table.refusalOf(command).or(() -> rejectionByLeader(command, table));
    }

    /** Only the leader checks these rules: what an entry does must not depend on the settings of a member. */
    private Optional<RequestFailure> rejectionByLeader(MemberCommand command, MemberTable table) {
        ClusterMember member = table.find(command.memberId());
        if (command instanceof MemberCommand.ReplaceDataDir replace
                && member != null
                && replace.generation() != member.generation()) {
            return Optional.of(RequestFailure.MEMBER_NOT_FOUND);
        }
        long learnerCount =
                table.members().stream().filter(ClusterMember::isLearner).count();
        return command instanceof MemberCommand.AddMember add && add.member().isLearner() && learnerCount >= learnersMax
                ? Optional.of(RequestFailure.TOO_MANY_LEARNERS)
                : Optional.empty();
    }

    /**
     * Why adding a member could cost the quorum, if it could ({@code --strict-reconfig-check}).
     *
     * @param connectedForMs how long a member has been connected; negative if it is not
     */
    public static Optional<RequestFailure> riskOfAdding(
            List<ClusterMember> members, boolean isLearner, ToLongFunction<ClusterMember> connectedForMs) {
        List<ClusterMember> voters = voters(members);
        boolean isFirstExtension = voters.size() == 1;
        int quorum = quorum(voters.size() + 1);
        if (!isLearner && !isFirstExtension && startedCount(voters) < quorum) {
            return Optional.of(RequestFailure.NOT_ENOUGH_STARTED_MEMBERS);
        }
        if (!isFirstExtension && healthyCount(voters, connectedForMs) < quorum) {
            return Optional.of(RequestFailure.UNHEALTHY_CLUSTER);
        }
        return Optional.empty();
    }

    /** As {@link #riskOfAdding}. A member that is down can always be removed if enough of the others have started. */
    public static Optional<RequestFailure> riskOfRemoving(
            List<ClusterMember> members, ClusterMember target, ToLongFunction<ClusterMember> connectedForMs) {
        if (target.isLearner()) {
            return Optional.empty();
        }
        List<ClusterMember> voters = voters(members);
        List<ClusterMember> remaining = voters.stream()
                .filter(member -> member.memberId() != target.memberId())
                .toList();
        if (startedCount(remaining) < quorum(remaining.size())) {
            return Optional.of(RequestFailure.NOT_ENOUGH_STARTED_MEMBERS);
        }
        boolean isDown = connectedForMs.applyAsLong(target) < 0;
        if (!isDown && healthyCount(voters, connectedForMs) - 1 < quorum(remaining.size())) {
            return Optional.of(RequestFailure.UNHEALTHY_CLUSTER);
        }
        return Optional.empty();
    }

    /** As {@link #riskOfAdding}, for the promotion of a learner. */
    public static Optional<RequestFailure> riskOfPromoting(List<ClusterMember> members) {
        List<ClusterMember> voters = voters(members);
        return startedCount(voters) + 1 < quorum(voters.size() + 1)
                ? Optional.of(RequestFailure.NOT_ENOUGH_STARTED_MEMBERS)
                : Optional.empty();
    }

    /** Whether a learner has at least 90 % of the committed log. */
    public static boolean isLearnerReady(long learnerMatchIndex, long commitIndex) {
        return learnerMatchIndex * 100 >= commitIndex * LEARNER_READY_PERCENT;
    }

    private static List<ClusterMember> voters(List<ClusterMember> members) {
        return members.stream().filter(member -> !member.isLearner()).toList();
    }

    private static long startedCount(List<ClusterMember> members) {
        return members.stream().filter(member -> !member.name().isEmpty()).count();
    }

    private static long healthyCount(List<ClusterMember> members, ToLongFunction<ClusterMember> connectedForMs) {
        return members.stream()
                .filter(member -> connectedForMs.applyAsLong(member) >= HEALTHY_CONNECTION_MS)
                .count();
    }

    private static int quorum(int voterCount) {
        return voterCount / 2 + 1;
    }
}
