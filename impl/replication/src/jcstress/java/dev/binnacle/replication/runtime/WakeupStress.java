package dev.binnacle.replication.runtime;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * A producer offers an item while the consumer prepares to park and checks the queue once more. Either the consumer
 * finds the item, or the producer wakes it up.
 */
@JCStressTest
@Outcome(id = "true, false", expect = Expect.ACCEPTABLE, desc = "found by the second check, and an unnecessary wake-up")
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "found by the second check, before the producer read the flag")
@Outcome(id = "false, false", expect = Expect.ACCEPTABLE, desc = "not found, but woken up")
@Outcome(id = "false, true", expect = Expect.FORBIDDEN, desc = "parked with an item in the queue")
@State
public class WakeupStress {
    private final WakeupSignal wakeupSignal = new WakeupSignal();
    private final AgentQueue<Integer> queue = new AgentQueue<>(8, wakeupSignal);

    @Actor
    public void produce() {
        queue.offer(1);
    }

    @Actor
    public void parkConsumer(ZZ_Result result) {
        wakeupSignal.prepareToPark();
        result.r1 = queue.drain(item -> {}, 8) > 0;
    }

    @Arbiter
    public void check(ZZ_Result result) {
        result.r2 = wakeupSignal.isParked();
    }
}
