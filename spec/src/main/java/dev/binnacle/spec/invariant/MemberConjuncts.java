package dev.binnacle.spec.invariant;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.logic.ProofModel;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The conjuncts of the proof's invariant that concern the state of a single member, under their names in {@code
 * raft.proof} of module {@code spec}. {@link InvariantChecker} evaluates all of them after each step and each start of
 * a core. Conjuncts about several members, terms or messages are among its own properties.
 */
final class MemberConjuncts {
    private record MemberConjunct(String name, Predicate<MemberView> holds) {}

    private static final List<MemberConjunct> ALL = List.of(
            new MemberConjunct(
                    "disk-term-behind",
                    member -> onDisk(member).term() <= inMemory(member).term()),
            new MemberConjunct("disk-vote-kept", MemberConjuncts::isVoteOnDiskKept),
            new MemberConjunct(
                    "candidate-term",
                    member -> member.status().role() != RoleName.CANDIDATE
                            || inMemory(member).term() > 0),
            new MemberConjunct(
                    "log-terms",
                    member -> member.referenceLog().termAt(member.referenceLog().lastIndex())
                            <= inMemory(member).term()),
            new MemberConjunct(
                    "disk-log-terms",
                    member -> member.durableLog().lastTerm() <= onDisk(member).term()),
            new MemberConjunct(
                    "applied-behind-commit",
                    member -> positions(member).appliedIndex()
                            <= positions(member).commitIndex()),
            new MemberConjunct(
                    "has-commit",
                    member -> positions(member).commitIndex()
                            <= member.referenceLog().lastIndex()));

    /** A variation of Raft may drop a conjunct, or replace it by one of another name. */
    private static final List<MemberConjunct> OF_MODEL = ALL.stream()
            .filter(conjunct -> ProofModel.load("raft").invariant().stream()
                    .anyMatch(modelled -> modelled.name().equals(conjunct.name())))
            .toList();

    private MemberConjuncts() {}

    /** Returns the name of a conjunct that the member violates. */
    static Optional<String> violatedBy(MemberView member) {
        for (MemberConjunct conjunct : OF_MODEL) {
            if (!conjunct.holds().test(member)) {
                return Optional.of(conjunct.name());
            }
        }
        return Optional.empty();
    }

    private static boolean isVoteOnDiskKept(MemberView member) {
        HardState disk = onDisk(member);
        return disk.votedFor() == HardState.NONE
                || disk.term() != inMemory(member).term()
                || disk.votedFor() == inMemory(member).votedFor();
    }

    private static HardState inMemory(MemberView member) {
        return member.status().hardState();
    }

    private static HardState onDisk(MemberView member) {
        return member.durableLog().hardState();
    }

    private static RaftStatus.Positions positions(MemberView member) {
        return member.status().positions();
    }
}
