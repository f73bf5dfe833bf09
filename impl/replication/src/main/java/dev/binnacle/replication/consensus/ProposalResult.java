package dev.binnacle.replication.consensus;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an applied proposal has led to.
 *
 * @param value the result of the state machine; null for a {@link MemberCommand}
 * @param members after the proposal
 * @param refusal why a {@link MemberCommand} has changed nothing; otherwise null
 */
public record ProposalResult<R>(
        @Nullable R value,
        List<ClusterMember> members,
        @Nullable RequestFailure refusal) {}
