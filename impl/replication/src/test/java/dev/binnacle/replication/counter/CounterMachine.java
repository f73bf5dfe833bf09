package dev.binnacle.replication.counter;

import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The second state machine of replication. Each command adds one to a number, and returns the sum. */
final class CounterMachine implements StateMachine<Long> {
    private final CounterDatabase database;
    private final AtomicLong installedCount = new AtomicLong();
    private volatile long publishedValue;

    CounterMachine(CounterDatabase database) {
        this.database = database;
        this.publishedValue = database.value();
    }

    /** Any thread. */
    long value() {
        return publishedValue;
    }

    /** The snapshots that this run has got from a leader. Any thread. */
    long installedCount() {
        return installedCount.get();
    }

    @Override
    public Long apply(long index, long term, byte[] bytes, int offset, boolean isAwaited) {
        database.set(new AppliedState(index, term, database.applied().table()), database.value() + 1);
        return database.value();
    }

    @Override
    public void applyInternal(long index, long term, @Nullable MemberCommand command) {
        MemberTable members = database.applied().table();
        database.set(
                new AppliedState(index, term, command == null ? members : members.after(command)), database.value());
    }

    @Override
    public void publish() {
        publishedValue = database.value();
    }

    @Override
    public DurableState install(ReceivedSnapshot snapshot) {
        database.takeReceived();
        installedCount.incrementAndGet();
        return database;
    }

    @Override
    public boolean hasClientWrites() {
        return publishedValue > 0;
    }
}
