package dev.binnacle.statemachine;

import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What a member replicates. The same commands in the same order must give the same state on every member. Each entry of
 * the log is passed once, in order, to one of the two methods that apply; both must store its index and term in the
 * {@link DurableState}, atomically with its effect.
 *
 * <p>The thread of the {@code ApplyAgent} makes all calls, unless a method says otherwise. An exception stops the
 * member. {@code ContractException} lists what replication checks.
 *
 * @param <R> the result of a command
 */
public interface StateMachine<R> {
    /**
     * Applies the command that starts at {@code offset} and fills the rest of {@code bytes}.
     *
     * @param isAwaited whether this member has proposed it, so that the result stays in memory until {@link #publish}
     */
    R apply(long index, long term, byte[] bytes, int offset, boolean isAwaited);

    /**
     * Applies an entry of replication itself, and stores the members that {@link MemberTable#after} returns.
     *
     * @param command null if the entry is empty, as the first one of each leader is
     */
    void applyInternal(long index, long term, @Nullable MemberCommand command);

    /** Ends a batch: lets readers on other threads see all applied entries. Their proposers are answered after this. */
    void publish();

    /**
     * Replaces the database by a snapshot from the leader, closes the old one, and returns the new one. After a crash,
     * the member must have one of the two.
     */
    DurableState install(ReceivedSnapshot snapshot);

    /**
     * Whether the published state shows that a client has ever written. A member never gives up such a state for that
     * of another cluster. Any thread.
     */
    boolean hasClientWrites();

    /** Whether a command is that of a client, and not one that the application proposes by itself. Any thread. */
    default boolean isClientWrite(byte[] bytes, int offset) {
        return true;
    }

    /** Whether the results since the last {@link #publish} take so much memory that the batch must end now. */
    default boolean isBatchFull() {
        return false;
    }

    /**
     * Does a bounded amount of its own work between batches. Returns 0 if there was none; the thread may then sleep.
     */
    default int doWork() {
        return 0;
    }
}
