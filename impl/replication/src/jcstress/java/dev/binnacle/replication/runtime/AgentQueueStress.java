package dev.binnacle.replication.runtime;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/**
 * The consumer sees everything that a producer wrote before it offered an item. The consumer is also the second
 * producer, because JCStress needs a core for each actor, and the suite uses two cores.
 */
@JCStressTest
@Outcome(id = "0, 0", expect = Expect.ACCEPTABLE, desc = "the first item is not published yet")
@Outcome(
        id = {"1, 7", "2, 14"},
        expect = Expect.ACCEPTABLE,
        desc = "one or both items, complete")
@Outcome(expect = Expect.FORBIDDEN, desc = "an item without its content")
@State
public class AgentQueueStress {
    private final AgentQueue<int[]> queue = new AgentQueue<>(8, new WakeupSignal());

    @Actor
    public void produce() {
        queue.offer(item());
    }

    private static int[] item() {
        int[] item = new int[1];
        item[0] = 7;
        return item;
    }

    @Actor
    public void produceAndConsume(II_Result result) {
        queue.offer(item());
        result.r1 = queue.drain(item -> result.r2 += item[0], 8);
    }
}
