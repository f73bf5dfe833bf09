package dev.binnacle.replication.fake;

import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Counts its commands, whatever their bytes are. */
public final class FakeStateMachine implements StateMachine<Long> {
    public MemoryState database = new MemoryState();
    /** Gives the result of a command from the number of commands so far. */
    public LongFunction<Long> resultOf = count -> count;
    /** Gives what is stored from what should be stored. */
    public UnaryOperator<AppliedState> storedOf = UnaryOperator.identity();

    public long publishedCount;
    private long commandCount;

    @Override
    public Long apply(long index, long term, byte[] bytes, int offset, boolean isAwaited) {
        applyInternal(index, term, null);
        return resultOf.apply(++commandCount);
    }

    @Override
    public void applyInternal(long index, long term, @Nullable MemberCommand command) {
        MemberTable table = database.contents.table();
        database.contents =
                storedOf.apply(new AppliedState(index, term, command == null ? table : table.after(command)));
    }

    @Override
    public void publish() {
        publishedCount = commandCount;
    }

    @Override
    public DurableState install(ReceivedSnapshot snapshot) {
        database.close();
        database = new MemoryState();
        database.contents = storedOf.apply(((FakeReceiver.Received) snapshot).contents());
        return database;
    }

    @Override
    public boolean hasClientWrites() {
        return publishedCount > 0;
    }
}
