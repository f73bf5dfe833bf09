package dev.binnacle.replication.runtime;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.L_Result;

/** Two producers, of which one is also the consumer. The queue is full with one task. */
@JCStressTest
@Outcome(
        id = {"abc", "acb", "cab"},
        expect = Expect.ACCEPTABLE,
        desc = "each task once, in the order of its producer")
@Outcome(expect = Expect.FORBIDDEN, desc = "a task is lost, repeated, out of order, or counted wrongly")
@State
public class TaskQueueStress {
    private final TaskQueue<String> queue = new TaskQueue<>(1, new WakeupSignal());
    private final StringBuilder handled = new StringBuilder();

    @Actor
    public void produce() {
        queue.add("a");
        queue.add("b");
    }

    @Actor
    public void produceAndConsume() {
        queue.add("c");
        queue.drain(handled::append, 3);
    }

    @Arbiter
    public void consumeRest(L_Result result) {
        queue.drain(handled::append, 4);
        boolean hasRoomForOne = queue.offer("d") && !queue.offer("e");
        result.r1 = handled + (hasRoomForOne ? "" : " with a wrong count");
    }
}
