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
    HANGING_NODE(Defect.RESTART_HANGS, Calls.ADDS, Hits.PROCESSES, () -> Fault.restart("n3")),
    MUTE_NODE(Defect.ERASES_IF_UNHEARD, Hits.LINKS, () -> Fault.blockOutbound("one")),
    DEAF_NODE(Defect.ERASES_BESIDE_A_DEAF_PEER, Hits.LINKS, () -> Fault.blockInbound("one")),
    BRIDGE(Defect.ERASES_BEHIND_A_BRIDGE, Hits.LINKS, () -> Fault.bridge("one")),
    RING(Defect.ERASES_IN_A_RING, Hits.LINKS, Fault::ring),
    /** {@link Trial} lets a kill overlap with it. */
    OVERLAP(Defect.ERASES_AFTER_TWO_FAILURES, Hits.LINKS, () -> forLong(Fault.partition("n2"))),
    LOSSY_LINKS(Defect.ERASES_IF_ANSWERS_STALL, Hits.LINKS, () -> forLong(Fault.dropPackets("all", 20))),
    NARROW_LINKS(Defect.ERASES_IF_LARGE_REQUESTS_ARE_SLOW, Hits.LINKS, () -> forLong(Fault.throttle("all", 5_000))),
    LOSSY_CLIENTS(
            Defect.DRIVER_DROPS_IF_ANSWERS_STALL, Hits.CLIENTS, () -> forLong(Fault.dropClientPackets("all", 20))),
    NARROW_CLIENTS(
            Defect.DRIVER_DROPS_IF_LARGE_REQUESTS_ARE_SLOW,
            Hits.CLIENTS,
            () -> forLong(Fault.throttleClients("all", 5_000))),
    WIPE(Defect.ERASES_WITHOUT_ITS_FILE, Hits.FILES, () -> Fault.wipe("one")),
    FLIPPED_BIT(Defect.ERASES_ON_A_WRONG_CHECKSUM, Hits.FILES, () -> Fault.flipBit("one", "fact*")),
    SHORT_FILE(Defect.ERASES_ON_A_SHORT_FILE, Hits.FILES, () -> Fault.truncate("one", "fact*")),
    FULL_DISK(Defect.ERASES_ON_A_FULL_DISK, Hits.DISKS, () -> Fault.fillDisk("one")),
    FROZEN_DISK(Defect.ERASES_IF_A_WRITE_HANGS, Hits.DISKS, () -> Fault.freezeDisk("one")),
    SLOW_DISK(Defect.ERASES_IF_WRITES_STALL, Hits.DISKS, () -> forLong(Fault.slowDisk("all"))),
    SHIFTED_CLOCK(Defect.ERASES_IF_THE_CLOCK_JUMPS, Hits.CLOCKS, () -> Fault.shiftClock("one", Duration.ofHours(1))),
    FAST_CLOCK(Defect.ERASES_IF_THE_CLOCK_RUNS_FAST, Hits.CLOCKS, () -> Fault.driftClock("one", 3));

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
        CLIENTS,
        FILES,
        DISKS,
        CLOCKS
    }

    final Defect defect;
    final Calls calls;
    final Hits hits;

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    final Supplier<Fault> fault;

    /** Nothing tells the harness how long a node takes to misread a fault that only slows it. */
    static Fault forLong(Fault fault) {
        return fault.lasting(Duration.ofSeconds(10));
    }

    Scenario(Defect defect, Hits hits, Supplier<Fault> fault) {
        this(defect, Calls.ADDS, hits, fault);
    }

    Scenario(Defect defect, Calls calls, Hits hits, Supplier<Fault> fault) {
        this.defect = defect;
        this.calls = calls;
        this.hits = hits;
        this.fault = fault;
    }
}
