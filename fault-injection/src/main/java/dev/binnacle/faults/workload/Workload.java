package dev.binnacle.faults.workload;

import dev.binnacle.faults.recording.RecordedClient;
import java.util.List;

/**
 * The operations of a kind of client. Different workloads use different keys. All values are unique, so that a read
 * identifies the write it returns. Thread-safe; each thread has a client of its own.
 */
public interface Workload {
    /** The name for {@code --workloads} and the prefix of the keys. */
    String name();

    /** Performs one step: a request, or a few requests that belong together. */
    void step(RecordedClient client);

    /**
     * Whether steps start at the configured rate; otherwise each client starts a step when the previous one has ended.
     */
    default boolean isPaced() {
        return true;
    }

    /**
     * The number of clients for a cluster of this size; they are distributed evenly. Even one member has several, so
     * that requests conflict.
     */
    default int clientCount(int memberCount) {
        return Math.max(3, memberCount);
    }

    /** Whether the members refuse the requests of all other clients until {@link #cleanUp}. */
    default boolean locksOutOtherClients() {
        return false;
    }

    /** Undoes what would keep the checks from reading the members. Called once, after all steps and faults. */
    default void cleanUp(RecordedClient client) {}

    /** Whether the workload has a check of its own, which then must judge something. */
    default boolean hasOwnCheck() {
        return false;
    }

    /** The number of checks that the workload itself has made; 0 if it makes none. */
    default long checkCount() {
        return 0;
    }

    /** The violations that the workload itself has found, as sentences. */
    default List<String> violations() {
        return List.of();
    }
}
