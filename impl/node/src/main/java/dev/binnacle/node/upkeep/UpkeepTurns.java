package dev.binnacle.node.upkeep;

import dev.binnacle.backend.UpkeepPace;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.mvcc.View;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets the members take turns at their files. They apply the same entries, so they would otherwise all be slow at the
 * same moment, which no majority can hide. Each second of the wall clock belongs to one member, in the order of their
 * ids. That needs no message, and clocks that differ only make turns overlap. Thread-safe.
 */
public final class UpkeepTurns implements StoreObserver {
    private static final long TURN_MS = 1_000;
    private static final long IDLE_NS = 2_000_000_000L;

    private final NodeContext node;
    private final LongSupplier operationCount;
    private final BooleanSupplier isSpaceShort;

    // Two threads that race for these only move the beginning of the idle time a little.
    private volatile long seenOperationCount;
    private volatile long idleFromNs;

    /** @param operationCount the reads and writes of keys so far */
    public UpkeepTurns(NodeContext node, LongSupplier operationCount, BooleanSupplier isSpaceShort) {
        this.node = node;
        this.operationCount = operationCount;
        this.isSpaceShort = isSpaceShort;
        this.idleFromNs = node.clock().nowNs();
        node.store().addObserver(this);
        node.store().backend().paceUpkeepBy(this::pace);
    }

    @Override
    public void snapshotInstalled(View view) {
        node.store().backend().paceUpkeepBy(this::pace);
    }

    public UpkeepPace pace() {
        if (isSpaceShort.getAsBoolean()) {
            return UpkeepPace.URGENT;
        }
        if (isIdle()) {
            return UpkeepPace.FULL;
        }
        long[] otherIds = node.store().view().members().stream()
                .mapToLong(ClusterMember::memberId)
                .filter(id -> id != node.memberId())
                .toArray();
        long position =
                Arrays.stream(otherIds).filter(id -> id < node.memberId()).count();
        long turn = Math.floorMod(Math.floorDiv(node.clock().wallTimeMs(), TURN_MS), otherIds.length + 1);
        return turn == position ? UpkeepPace.IN_TURN : UpkeepPace.OUT_OF_TURN;
    }

    private boolean isIdle() {
        long count = operationCount.getAsLong();
        long nowNs = node.clock().nowNs();
        if (count != seenOperationCount) {
            idleFromNs = nowNs + IDLE_NS;
            seenOperationCount = count;
        }
        return nowNs - idleFromNs >= 0;
    }
}
