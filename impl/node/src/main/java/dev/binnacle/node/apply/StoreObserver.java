package dev.binnacle.node.apply;

import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;

/** Follows the state machine, on the thread of the {@link StoreAgent}. */
public interface StoreObserver {
    /** Added to the current time: no call is needed. */
    long NEVER_NS = Long.MAX_VALUE / 2;

    /** Called once, before all other methods. */
    default void started(long nowNs) {}

    /** A command of any member was applied or rejected; the view does not show it yet. */
    default void applied(Command command, StoreResponse response) {}

    /** A snapshot replaced the state. {@code view} shows it and is about to be published. */
    default void snapshotInstalled(View view) {}

    /** A batch of entries was applied and its view is published. */
    default void published(View view, long appliedTerm) {}

    /** Called when the time of {@link #nextRunNs} has come. */
    default void runPeriodic(long nowNs, View view) {}

    /** When to call {@link #runPeriodic}, on the member's clock. */
    default long nextRunNs(long nowNs) {
        return nowNs + NEVER_NS;
    }
}
