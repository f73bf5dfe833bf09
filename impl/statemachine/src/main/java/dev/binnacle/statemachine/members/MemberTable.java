package dev.binnacle.statemachine.members;

import dev.binnacle.statemachine.request.RequestFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, and the rules by which commands change them. The leader uses these rules before it appends
 * a change, and every state machine uses them when it applies one.
 *
 * @param members ascending by unsigned id
 * @param removedIds are never used again, because delayed messages of a removed member could still arrive
 */
public record MemberTable(List<ClusterMember> members, Set<Long> removedIds) {
    public static final MemberTable EMPTY = new MemberTable(List.of(), Set.of());

    public MemberTable {
        members = members.stream()
                .sorted(Comparator.comparing(ClusterMember::memberId, Long::compareUnsigned))
                .toList();
        removedIds = Set.copyOf(removedIds);
    }

    public @Nullable ClusterMember find(long memberId) {
        return ClusterMember.find(members, memberId);
    }

    /** Why the command does not fit these members, if it does not. */
    public Optional<RequestFailure> refusalOf(MemberCommand command) {
        ClusterMember member = find(command.memberId());
        if (command instanceof MemberCommand.AddMember add && !removedIds.contains(add.memberId())) {
            return member != null
                    ? Optional.of(RequestFailure.MEMBER_ID_EXISTS)
                    : refusalOfUrls(add.memberId(), add.member().peerUrls());
        } else if (member == null) {
            return Optional.of(RequestFailure.MEMBER_NOT_FOUND);
        }
        return switch (command) {
            case MemberCommand.PromoteMember _ ->
                member.isLearner() ? Optional.empty() : Optional.of(RequestFailure.MEMBER_NOT_LEARNER);
            case MemberCommand.UpdateMember update -> refusalOfUrls(update.memberId(), update.peerUrls());
            case MemberCommand.AddMember _,
                    MemberCommand.PublishMember _,
                    MemberCommand.RemoveMember _,
                    MemberCommand.ReplaceDataDir _ -> Optional.empty();
        };
    }

    private Optional<RequestFailure> refusalOfUrls(long memberId, List<String> peerUrls) {
        boolean isTaken = members.stream()
                .filter(other -> other.memberId() != memberId)
                .anyMatch(other -> other.peerUrls().stream().anyMatch(peerUrls::contains));
        return isTaken ? Optional.of(RequestFailure.PEER_URL_EXISTS) : Optional.empty();
    }

    /** The table after the command. A refused command changes nothing. */
    public MemberTable after(MemberCommand command) {
        if (refusalOf(command).isPresent()) {
            return this;
        }
        List<ClusterMember> changed = new ArrayList<>(members);
        Set<Long> removed = new HashSet<>(removedIds);
        switch (command) {
            case MemberCommand.AddMember add -> changed.add(add.member());
            case MemberCommand.RemoveMember _ -> {
                changed.remove(find(command.memberId()));
                removed.add(command.memberId());
            }
            case MemberCommand.PublishMember _,
                    MemberCommand.PromoteMember _,
                    MemberCommand.UpdateMember _,
                    MemberCommand.ReplaceDataDir _ ->
                changed.replaceAll(
                        member -> member.memberId() == command.memberId() ? change(member, command) : member);
        }
        return new MemberTable(changed, removed);
    }

    private static ClusterMember change(ClusterMember member, MemberCommand command) {
        return switch (command) {
            case MemberCommand.PublishMember publish -> member.published(publish.name(), publish.clientUrls());
            case MemberCommand.UpdateMember update -> member.withPeerUrls(update.peerUrls());
            case MemberCommand.PromoteMember _ -> member.promoted();
            case MemberCommand.ReplaceDataDir _ -> member.withNewDataDir();
            case MemberCommand.AddMember _, MemberCommand.RemoveMember _ ->
                throw new IllegalArgumentException("not a change of one member: " + command);
        };
    }
}
