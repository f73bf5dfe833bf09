package dev.binnacle.replication.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.List;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.L_Result;

/** Writes in the ring, a write that is too large for it, and a task reach the consumer in one order. */
@JCStressTest
@Outcome(id = "1t23", expect = Expect.ACCEPTABLE, desc = "in the order in which they were added")
@Outcome(expect = Expect.FORBIDDEN, desc = "something is lost, repeated or out of order")
@State
public class WalInboxStress {
    private static final int RING_BYTES = 1024;
    private static final List<Entry> TOO_LARGE = List.of(new Entry(1, 1, EntryKind.COMMAND, new byte[RING_BYTES]));

    private final WalInbox inbox = new WalInbox(RING_BYTES, new WakeupSignal());
    private final StringBuilder handled = new StringBuilder();
    private boolean usesBothWays = true;

    @Actor
    public void produce() {
        usesBothWays &= inbox.addWrite(new Output.Persist(1, null, List.of()));
        inbox.addTask(() -> handled.append('t'));
        usesBothWays &= !inbox.addWrite(new Output.Persist(2, null, TOO_LARGE));
        usesBothWays &= inbox.addWrite(new Output.Persist(3, null, List.of()));
    }

    @Actor
    public void consume() {
        inbox.drain(write -> handled.append(write.persistId()), 8);
    }

    @Arbiter
    public void consumeRest(L_Result result) {
        consume();
        result.r1 = usesBothWays ? handled.toString() : "the writes took other ways";
    }
}
