package dev.binnacle.statemachine.members;

import java.util.List;

/** A change of the {@link MemberTable}. All but {@link PublishMember} are configuration entries of the Raft log. */
public sealed interface MemberCommand {
    /** The member that this command changes. */
    long memberId();

    /** Publishes the name and client addresses of a started member. */
    record PublishMember(long memberId, String name, List<String> clientUrls) implements MemberCommand {
        public PublishMember {
            clientUrls = List.copyOf(clientUrls);
        }
    }

    /** @param member of generation 0 */
    record AddMember(ClusterMember member) implements MemberCommand {
        @Override
        public long memberId() {
            return member.memberId();
        }
    }

    record RemoveMember(long memberId) implements MemberCommand {}

    record PromoteMember(long memberId) implements MemberCommand {}

    record UpdateMember(long memberId, List<String> peerUrls) implements MemberCommand {
        public UpdateMember {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /**
     * A member has lost its data, and becomes a learner of the next generation.
     *
     * @param generation the one that ends
     */
    record ReplaceDataDir(long memberId, int generation) implements MemberCommand {}
}
