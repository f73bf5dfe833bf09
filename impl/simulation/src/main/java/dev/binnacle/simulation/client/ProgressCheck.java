package dev.binnacle.simulation.client;

import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.PhysicalConditions;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.spec.invariant.InvariantChecker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a healthy and fully connected majority must achieve while other members and links have faults.
 *
 * <ul>
 *   <li>MajorityCommits: some write succeeds in every {@value #TIMEOUTS_TO_COMMIT} election timeouts. If a connection
 *       hangs in that time, the promise adds the time for which it counts as slow, but only once.
 *   <li>LeaderStays: no other member deposes a leader that belongs to such a majority.
 *   <li>LeaderStepsDown: a leader that is cut off from every majority notices it.
 * </ul>
 */
final class ProgressCheck {
    private static final int TIMEOUTS_TO_COMMIT = 20;
    /** Two checks of the quorum, on a slow clock. */
    private static final int TIMEOUTS_TO_STEP_DOWN = 3;

    private final EventQueue events;
    private final InvariantChecker invariants;
    private final Majorities majorities;
    private final long electionMs;

    private final Map<List<Machine>, Long> healthySinceMs = new LinkedHashMap<>();
    private long writtenMs;
    private long hungMs; // when a connection was last seen to hang
    private @Nullable Machine leader;
    private long term;
    private long unchallengedSinceMs;
    private long cutOffSinceMs;

    ProgressCheck(EventQueue events, InvariantChecker invariants, Majorities majorities, long electionMs) {
        this.events = events;
        this.invariants = invariants;
        this.majorities = majorities;
        this.electionMs = electionMs;
    }

    /** A short fault can begin and end between two checks. */
    void beforeAction(ScenarioAction action, Optional<Machine> target) {
        ActionType type = action.type();
        if (type.disturbsClients() || type == ActionType.STOP) {
            target.ifPresent(machine -> healthySinceMs.keySet().removeIf(majority -> majority.contains(machine)));
            if (type != ActionType.REPORT_UNREACHABLE) {
                unchallengedSinceMs = events.nowMs();
                cutOffSinceMs = events.nowMs();
            }
        }
    }

    void onWritten() {
        writtenMs = events.nowMs();
    }

    /**
     * A member of a healthy majority, and the leader, which may be the only member that can serve. If clients do not
     * reach the leader, they try every member of that majority.
     */
    List<Machine> writers() {
        Optional<Machine> reachedLeader = majorities.leader().filter(majorities::hasClients);
        int count = reachedLeader.equals(majorities.leader()) ? 1 : Integer.MAX_VALUE;
        return healthySinceMs.keySet().stream()
                .limit(1)
                .flatMap(majority -> Stream.concat(majority.stream().limit(count), reachedLeader.stream()))
                .distinct()
                .toList();
    }

    void check() {
        List<List<Machine>> connected = majorities.connected();
        healthySinceMs.keySet().retainAll(connected);
        connected.forEach(majority -> healthySinceMs.putIfAbsent(majority, events.nowMs()));
        if (majorities.machines().stream().anyMatch(majorities::hasHangingConnection)) {
            hungMs = events.nowMs();
        }
        healthySinceMs.forEach(this::checkMajority);
        observeLeader();
        if (leader != null && havePassed(TIMEOUTS_TO_STEP_DOWN, cutOffSinceMs)) {
            invariants.reportViolation(
                    "LeaderStepsDown",
                    "m" + leader.number() + " still leads, but has reached no majority since " + cutOffSinceMs + " ms");
        }
    }

    private void checkMajority(List<Machine> majority, long sinceMs) {
        long waitsSinceMs = Math.max(sinceMs, writtenMs);
        long hangMs = hungMs > waitsSinceMs ? PhysicalConditions.IDLE_TIMEOUT_MS : 0;
        if (havePassed(TIMEOUTS_TO_COMMIT, waitsSinceMs + hangMs)) {
            invariants.reportViolation(
                    "MajorityCommits",
                    "no write has succeeded since " + writtenMs + " ms" + although(majority, sinceMs));
        }
        boolean isSettled =
                havePassed(AvailabilityProbe.ELECTION_TIMEOUTS_TO_RECOVER, Math.max(sinceMs, unchallengedSinceMs));
        if (leader != null && isSettled && majority.contains(leader) && !isStillLeader(leader)) {
            invariants.reportViolation(
                    "LeaderStays",
                    "m" + leader.number() + " no longer leads term " + term + although(majority, sinceMs));
        }
    }

    private static String although(List<Machine> majority, long sinceMs) {
        return ", although the members "
                + majority.stream().map(Machine::number).toList() + " have been healthy and connected since " + sinceMs
                + " ms";
    }

    /** A member with a later term rightly deposes the leader, and one that does not run may return with such a term. */
    private void observeLeader() {
        boolean isNew = leader == null || !isStillLeader(leader);
        if (isNew) {
            leader = majorities.leader().orElse(null);
            term = leader == null ? 0 : termOf(leader);
        }
        if (isNew
                || majorities.machines().stream().anyMatch(machine -> !machine.isRunning() || termOf(machine) > term)) {
            unchallengedSinceMs = events.nowMs();
        }
        if (isNew || leader == null || !leader.isRunning() || majorities.reachesMajority(leader)) {
            cutOffSinceMs = events.nowMs();
        }
    }

    private boolean isStillLeader(Machine machine) {
        return termOf(machine) == term
                && machine.raftStatus()
                        .filter(status -> status.role() == RoleName.LEADER)
                        .isPresent();
    }

    private static long termOf(Machine machine) {
        return machine.raftStatus().map(status -> status.hardState().term()).orElse(0L);
    }

    private boolean havePassed(int timeoutCount, long sinceMs) {
        return events.nowMs() - sinceMs > timeoutCount * electionMs;
    }
}
