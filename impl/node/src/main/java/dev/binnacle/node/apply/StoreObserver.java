package dev.binnacle.node.apply;

import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;

/** Follows the state machine, on the thread of the {@link StoreAgent}. */
public interface StoreObserver {

    /** A command of any member was applied or rejected; the view does not show it yet. */
    default void applied(Command command, StoreResponse response) {}

    /** A snapshot replaced the state. {@code view} shows it and is about to be published. */
    default void snapshotInstalled(View view) {}

    /** A batch of entries was applied and its view is published. */
    default void published(View view, long appliedTerm) {}
}
