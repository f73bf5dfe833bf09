package dev.binnacle.spec.trace;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Checks Raft's properties on the steps of any Raft. It needs no model, so it goes on after a forbidden step. */
public final class ObservedProperties {
    /** @param inTerm of the member that first knew the entry to be committed */
    private record Committed(int term, int member, int inTerm) {}

    private final IntFunction<String> names;
    private final Map<Integer, MemberStep> newest = new TreeMap<>();
    private final Map<Integer, Integer> leaderOfTerm = new HashMap<>();
    private final TreeMap<Integer, Committed> committed = new TreeMap<>();
    private final StateMachines machines;
    private final Map<String, Integer> commitIndexAtRead = new HashMap<>();

    /** @param names of the members, by their numbers */
    public ObservedProperties(IntFunction<String> names) {
        this.names = names;
        this.machines = new StateMachines(names);
    }

    public StateMachines machines() {
        return machines;
    }

    /** @throws InvariantViolation if the step violates a property */
    public void check(MemberStep step) {
        MemberStep before = newest.put(step.member(), step);
        LogTerms oldLog = before == null ? step.log() : before.log();
        int oldCommit = before == null ? 0 : before.commitIndex();
        checkCommitted(step, Math.min(oldCommit + 1, step.log().firstMissingIn(oldLog)));
        checkLeader(step);
        newest.values().forEach(other -> checkMatching(step, other));
        machines.check(step, oldLog);
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.BeginRead read) {
                commitIndexAtRead.put(read.id(), committed.isEmpty() ? 0 : committed.lastKey());
            } else if (deed instanceof Deed.AnswerRead read
                    && read.index() < commitIndexAtRead.getOrDefault(read.id(), 0)) {
                throw violation(
                        "ReadsLinearizable",
                        step,
                        "answers a read at index " + read.index() + ", but entry " + commitIndexAtRead.get(read.id())
                                + " was committed before the read began");
            }
        }
    }

    private InvariantViolation violation(String property, MemberStep step, String deed) {
        return new InvariantViolation(property, names.apply(step.member()) + " " + deed);
    }

    private void checkCommitted(MemberStep step, int fromIndex) {
        LogTerms log = step.log();
        int last = Math.min(step.commitIndex(), log.lastIndex());
        for (int index = Math.max(Math.max(1, fromIndex), log.baseIndex()); index <= last; index++) {
            Committed first =
                    committed.putIfAbsent(index, new Committed(log.termAt(index), step.member(), step.term()));
            if (first == null) {
                for (MemberStep other : newest.values()) {
                    checkComplete(other, index);
                }
            } else if (first.term() != log.termAt(index)) {
                throw violation(
                        "StateMachineSafety",
                        step,
                        "has committed entry " + index + " of term " + log.termAt(index) + ", but "
                                + names.apply(first.member()) + " has committed one of term " + first.term()
                                + " there");
            }
        }
    }

    private void checkLeader(MemberStep step) {
        if (!step.isLeader()) {
            return;
        }
        Integer first = leaderOfTerm.putIfAbsent(step.term(), step.member());
        if (first == null) {
            checkComplete(step, 0);
        } else if (first != step.member()) {
            throw violation(
                    "ElectionSafety",
                    step,
                    "leads term " + step.term() + ", in which " + names.apply(first) + " was elected");
        }
    }

    private void checkComplete(MemberStep step, int fromIndex) {
        committed.tailMap(Math.max(fromIndex, step.log().baseIndex())).forEach((index, entry) -> {
            if (step.isLeader() && entry.inTerm() <= step.term() && step.log().termAt(index) != entry.term()) {
                throw violation(
                        "LeaderCompleteness",
                        step,
                        "leads term " + step.term() + " without entry " + index + " of term " + entry.term()
                                + ", which " + names.apply(entry.member()) + " has committed in term "
                                + entry.inTerm());
            }
        });
    }

    private void checkMatching(MemberStep step, MemberStep other) {
        int differing = step.log().firstMissingIn(other.log());
        int last = Math.min(step.log().lastIndex(), other.log().lastIndex());
        for (int index = differing + 1; index <= last; index++) {
            if (step.log().termAt(index) == other.log().termAt(index)) {
                throw violation(
                        "LogMatching",
                        step,
                        "and " + names.apply(other.member()) + " both have entry " + index + " of term "
                                + step.log().termAt(index) + ", but differ at entry " + differing);
            }
        }
    }
}
