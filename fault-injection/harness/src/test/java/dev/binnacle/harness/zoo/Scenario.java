package dev.binnacle.harness.zoo;

import dev.binnacle.harness.Fault;
import java.time.Duration;
import java.util.function.Supplier;

/** A defect, a fault that should show it, and the calls that can see it. */
enum Scenario {
    LOSS_IN_A_KILL(Defect.ACK_BEFORE_REPLICATION, Calls.ADDS, Hits.PROCESSES, () -> Fault.kill("one")),
    LOSS_IN_A_PAUSE(Defect.ACK_BEFORE_REPLICATION, Calls.ADDS, Hits.COMMANDS, () -> Fault.pause("one")),
    LOSS_IN_A_PARTITION(Defect.ACK_BEFORE_REPLICATION, Calls.ADDS, Hits.LINKS, () -> Fault.partition("minority")),
    QUICK_RESTART(Defect.EMPTY_RESTART, Calls.ADDS, Hits.PROCESSES, () -> Fault.kill("leader")),
    UNSYNCED_SET(Defect.ACK_BEFORE_SYNC, Calls.ADDS, Hits.PROCESSES, () -> Fault.kill("all")),
    UNSYNCED_QUEUE(Defect.ACK_BEFORE_SYNC, Calls.MESSAGES, Hits.PROCESSES, () -> Fault.kill("all")),
    STALE_PRIMARY(Defect.STALE_READS, Calls.ADDS_AND_READS, Hits.LINKS, () -> Fault.partition("one")),
    SPLIT_BRAIN(Defect.TWO_PRIMARIES, Calls.ADDS, Hits.LINKS, () -> Fault.partition("one")),
    LASTING_SPLIT(
            Defect.NO_STEP_DOWN,
            Calls.ADDS,
            Hits.LINKS,
            () -> Fault.partition("leader").at(Duration.ZERO)),
    LOST_ANSWER(Defect.RETRY_RUNS_TWICE, Calls.ADDS, Hits.CLIENTS, () -> Fault.loseAnswers("one")),
    HANGING_NODE(Defect.RESTART_HANGS, Calls.ADDS, Hits.PROCESSES, () -> Fault.restart("n3"));

    enum Calls {
        ADDS,
        ADDS_AND_READS,
        MESSAGES
    }

    /** What a fault must be able to reach. */
    enum Hits {
        NOTHING,
        PROCESSES,
        COMMANDS,
        LINKS,
        CLIENTS
    }

    final Defect defect;
    final Calls calls;
    final Hits hits;

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    final Supplier<Fault> fault;

    Scenario(Defect defect, Calls calls, Hits hits, Supplier<Fault> fault) {
        this.defect = defect;
        this.calls = calls;
        this.hits = hits;
        this.fault = fault;
    }
}
