package dev.binnacle.spec.trace;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Checks that the state machine of each member has exactly the committed writes, in their order. Not every entry is a
 * write: one is if some member applies it, or if a leader has appended it for a proposal.
 */
public final class StateMachines {
    /** A durable state machine breaks this rule without harm, and looks like a lost one from outside. */
    public static final String REPLAY_RULE = "A restarted member applies the writes after its snapshot again, unless"
            + " its adapter shows with the line 'machine' that the state machine has kept them.";

    private static final Pattern NUMBERED_WRITE = Pattern.compile("write [1-9]\\d*");

    /** @param evidence such as "m1 has applied" */
    private record Write(String value, String evidence) {}

    private record Position(int index, int term) {}

    /** @param mayBeKept whether the member had the entry before its crash */
    private record Skip(MemberStep step, boolean mayBeKept) {}

    private static final class Machine {
        /** It has applied or passed all entries up to here. */
        int index;

        /** It may have the entries up to here from a snapshot. A log may begin before the end of its snapshot. */
        int snapshotIndex;

        /** How far it was before a crash; 0 once it has applied something since. */
        int indexBeforeCrash;
    }

    private final IntFunction<String> names;
    private final Map<Integer, Machine> machines = new HashMap<>();
    private final TreeMap<Integer, Write> writes = new TreeMap<>();
    private final Map<Integer, Skip> skips = new HashMap<>();
    private final Set<String> proposed = new HashSet<>();

    /** Proposals that a leader has appended at once. Others may be forwarded twice, and then be applied twice. */
    private final Set<String> appended = new HashSet<>();

    /** Proposals that may wait somewhere, and become the next entry in place of a newer one. */
    private final Set<String> waiting = new HashSet<>();

    private final Map<Position, Write> uncommitted = new LinkedHashMap<>();
    private final Map<String, Integer> indexOfValue = new HashMap<>();
    private Optional<ForbiddenStep> missingReplay = Optional.empty();

    StateMachines(IntFunction<String> names) {
        this.names = names;
    }

    /** The first step that breaks {@link #REPLAY_RULE}. */
    public Optional<ForbiddenStep> missingReplay() {
        return missingReplay;
    }

    /** The first entry with this write; 0 if it is not known to be committed. */
    public int indexOf(String value) {
        return indexOfValue.getOrDefault(value, 0);
    }

    /** How far the member can have come, by applying entries or through a snapshot. */
    public int appliedIndexOf(MemberStep newest) {
        Machine machine = machineOf(newest);
        return Math.max(machine.index, Math.min(machine.snapshotIndex, newest.commitIndex()));
    }

    private Machine machineOf(MemberStep step) {
        return machines.computeIfAbsent(step.member(), any -> new Machine());
    }

    /** @throws InvariantViolation if a state machine differs from the committed writes */
    void check(MemberStep step, LogTerms logBefore) {
        Machine machine = machineOf(step);
        int baseIndex = step.log().baseIndex();
        if (step.isStart()) {
            machine.indexBeforeCrash = Math.max(machine.indexBeforeCrash, machine.index);
            machine.index = 0;
        }
        if (step.isStart() || step.restores(logBefore)) {
            machine.snapshotIndex = Math.max(machine.snapshotIndex, baseIndex);
        }
        step.deeds().forEach(deed -> followInput(step, logBefore, deed));
        commitProposals(step);
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.Apply apply) {
                checkApplied(step, apply);
            }
        }
        pass(step, baseIndex);
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.Hold hold) {
                checkHeld(step, hold.values());
            }
        }
        if (baseIndex > logBefore.baseIndex() || step.deeds().stream().anyMatch(Deed.TakeSnapshot.class::isInstance)) {
            machine.snapshotIndex = Math.max(machine.snapshotIndex, machine.index);
        }
    }

    private void followInput(MemberStep step, LogTerms logBefore, Deed deed) {
        Machine machine = machineOf(step);
        switch (deed) {
            case Deed.Resume(var index) -> machine.index = index;
            case Deed.Propose(var value) -> propose(step, logBefore, value);
            case Deed.Receive(var _, Deed.SendSnapshot snapshot) ->
                machine.snapshotIndex = Math.max(machine.snapshotIndex, snapshot.lastIndex());
            case Deed.Receive(var _, Deed.SendOther _) -> // it may be a snapshot
                machine.snapshotIndex =
                        Math.max(machine.snapshotIndex, step.log().baseIndex());
            case Deed.RequestVote _,
                    Deed.GrantVote _,
                    Deed.SendEntries _,
                    Deed.Acknowledge _,
                    Deed.SendSnapshot _,
                    Deed.SendOther _,
                    Deed.Apply _,
                    Deed.Hold _,
                    Deed.TakeSnapshot _,
                    Deed.Receive _,
                    Deed.BeginRead _,
                    Deed.AnswerRead _,
                    Deed.Use _ -> {}
        }
    }

    private void propose(MemberStep step, LogTerms logBefore, String value) {
        proposed.add(value);
        int index = step.log().lastIndex();
        boolean isAppended = step.isLeader() && index == logBefore.lastIndex() + 1;
        if (isAppended && waiting.isEmpty()) {
            uncommitted.put(
                    new Position(index, step.term()), new Write(value, names.apply(step.member()) + " has proposed"));
        }
        (isAppended ? appended : waiting).add(value);
    }

    private void commitProposals(MemberStep step) {
        for (var all = uncommitted.entrySet().iterator(); all.hasNext(); ) {
            var proposal = all.next();
            int index = proposal.getKey().index();
            if (index <= step.commitIndex()
                    && step.log().termAt(index) == proposal.getKey().term()) {
                add(step, index, proposal.getValue());
                all.remove();
            }
        }
    }

    private void checkApplied(MemberStep step, Deed.Apply apply) {
        Machine machine = machineOf(step);
        int index = apply.index();
        if (index <= machine.index) {
            throw violation(step, "applies entry " + index + " after entry " + machine.index);
        } else if (NUMBERED_WRITE.matcher(apply.value()).matches() && !proposed.contains(apply.value())) {
            throw violation(step, "applies " + apply.value() + " as entry " + index + ", which was never proposed");
        }
        pass(step, Math.min(index - 1, step.log().lastIndex()));
        machine.index = index;
        machine.indexBeforeCrash = 0;
        add(step, index, new Write(apply.value(), names.apply(step.member()) + " has applied"));
    }

    private void add(MemberStep step, int index, Write write) {
        String value = write.value();
        Write first = writes.putIfAbsent(index, write);
        if (first != null && !first.value().equals(value)) {
            throw violation(
                    step,
                    "applies " + value + " as entry " + index + ", but " + first.evidence() + " " + first.value()
                            + " there");
        }
        Integer earlier = indexOfValue.putIfAbsent(value, index);
        if (earlier != null && earlier != index && appended.contains(value)) {
            throw new InvariantViolation(
                    "WritesApplyOnce", value + " is applied as entry " + earlier + " and as entry " + index);
        }
        waiting.remove(value);
        checkNotSkipped(index);
    }

    /** The state machine gets to this index without applying anything. */
    private void pass(MemberStep step, int lastIndex) {
        Machine machine = machineOf(step);
        boolean showsMachine = step.isStart() && step.deeds().stream().anyMatch(Deed.Hold.class::isInstance);
        for (int index = Math.max(machine.index, machine.snapshotIndex) + 1;
                index <= lastIndex && !showsMachine;
                index++) {
            skips.merge(
                    index,
                    new Skip(step, index <= machine.indexBeforeCrash),
                    (first, second) -> first.mayBeKept() ? second : first);
            checkNotSkipped(index);
        }
        machine.index = Math.max(machine.index, lastIndex);
    }

    private void checkNotSkipped(int index) {
        Skip skip = skips.get(index);
        Write write = writes.get(index);
        if (skip == null || write == null) {
            return;
        } else if (!skip.mayBeKept()) {
            throw violation(
                    skip.step(), "has skipped entry " + index + ", where " + write.evidence() + " " + write.value());
        }
        String deed = " has not applied " + write.value() + " of entry " + index + " since its restart, but goes on. ";
        missingReplay = missingReplay.or(() -> Optional.of(
                new ForbiddenStep(skip.step().line(), names.apply(skip.step().member()) + deed + REPLAY_RULE)));
    }

    /** A state machine that is durable, or has a snapshot, may be further than its member has shown. */
    private void checkHeld(MemberStep step, List<String> values) {
        Machine machine = machineOf(step);
        Iterator<String> held = values.iterator();
        for (var write : writes.entrySet()) {
            if (!held.hasNext() && write.getKey() > machine.index) {
                return;
            }
            String value = write.getValue().value();
            String found = held.hasNext() ? held.next() : "nothing";
            if (!found.equals(value)) {
                throw violation(
                        step,
                        "has " + found + " in its state machine in place of " + value + ", which is committed as entry "
                                + write.getKey());
            }
            machine.index = Math.max(machine.index, write.getKey());
        }
        if (held.hasNext()) {
            throw violation(step, "has " + held.next() + " in its state machine after all committed writes");
        }
    }

    private InvariantViolation violation(MemberStep step, String deed) {
        return new InvariantViolation("StateMachineSafety", names.apply(step.member()) + " " + deed);
    }
}
