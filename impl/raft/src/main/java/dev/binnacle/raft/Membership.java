package dev.binnacle.raft;

import java.util.List;
import java.util.stream.Stream;

/**
 * The members of the cluster (thesis §4). Member ids are unsigned 64-bit numbers, never zero, in ascending unsigned
 * order.
 *
 * @param voters members that vote and count towards a quorum
 * @param learners members that only receive the log (thesis §4.2.1)
 */
public record Membership(List<Long> voters, List<Long> learners) {
    public static final Membership EMPTY = new Membership(List.of(), List.of());

    public Membership {
        voters = voters.stream().distinct().sorted(Long::compareUnsigned).toList();
        learners = learners.stream().distinct().sorted(Long::compareUnsigned).toList();
        for (long learner : learners) {
            Invariant.check(!voters.contains(learner), "a learner is not also a voter: %d", learner);
        }
    }

    public boolean isVoter(long memberId) {
        return voters.contains(memberId);
    }

    public boolean isLearner(long memberId) {
        return learners.contains(memberId);
    }

    /** The voters, then the learners. */
    public List<Long> all() {
        return Stream.concat(voters.stream(), learners.stream()).toList();
    }

    public boolean contains(long memberId) {
        return isVoter(memberId) || isLearner(memberId);
    }

    /**
     * Whether {@code change} is valid here: it must not add a present member, change an unknown one, or remove the last
     * voter.
     */
    public boolean allows(ConfigurationChange change) {
        long memberId = change.memberId();
        return memberId != 0
                && switch (change.kind()) {
                    case ADD_VOTER, ADD_LEARNER -> !contains(memberId);
                    case PROMOTE -> isLearner(memberId);
                    case REMOVE, REPLACE -> isLearner(memberId) || (isVoter(memberId) && voters.size() > 1);
                    case UPDATE -> contains(memberId);
                };
    }

    /** The membership after {@code change}; unchanged if the change is not {@linkplain #allows allowed}. */
    public Membership with(ConfigurationChange change) {
        if (!allows(change)) {
            return this;
        }
        long memberId = change.memberId();
        return switch (change.kind()) {
            case ADD_VOTER -> new Membership(plus(voters, memberId), learners);
            case ADD_LEARNER -> new Membership(voters, plus(learners, memberId));
            case PROMOTE -> new Membership(plus(voters, memberId), minus(learners, memberId));
            case REMOVE -> new Membership(minus(voters, memberId), minus(learners, memberId));
            case UPDATE -> this;
            case REPLACE ->
                new Membership(minus(voters, memberId), plus(minus(learners, memberId), ServerIds.of(memberId, 1)));
        };
    }

    private static List<Long> plus(List<Long> members, long memberId) {
        return Stream.concat(members.stream(), Stream.of(memberId)).toList();
    }

    private static List<Long> minus(List<Long> members, long memberId) {
        return members.stream().filter(member -> member != memberId).toList();
    }
}
