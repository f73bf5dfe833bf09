package dev.binnacle.replication.runtime;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/**
 * While the timer checks the deadlines, the event of the first request comes, and a second request is added. The second
 * one is answered only if this check sees it or another check is scheduled.
 */
@JCStressTest
@Outcome(id = "1, 1", expect = Expect.ACCEPTABLE, desc = "each request is answered once")
@Outcome(expect = Expect.FORBIDDEN, desc = "a request is answered twice, or never")
@State
public class WaitingListStress {
    private static final Clock STOPPED = new Clock() {
        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long wallTimeMs() {
            return 0;
        }
    };

    private final Queue<Runnable> checks = new ConcurrentLinkedQueue<>();
    private final WaitingList<AtomicInteger> list = new WaitingList<>(
            new Timers(STOPPED, (delay, check) -> checks.add(check)), 2, AtomicInteger::incrementAndGet);
    private final AtomicInteger firstAnswers = new AtomicInteger();
    private final AtomicInteger secondAnswers = new AtomicInteger();

    public WaitingListStress() {
        list.add(firstAnswers, 0);
    }

    @Actor
    public void checkDeadlines() {
        checks.remove().run();
    }

    @Actor
    public void answerAndAdd() {
        list.removeAll(AtomicInteger::incrementAndGet);
        list.add(secondAnswers, 0);
    }

    @Arbiter
    public void runScheduledChecks(II_Result result) {
        List.copyOf(checks).forEach(Runnable::run);
        result.r1 = firstAnswers.get();
        result.r2 = secondAnswers.get();
    }
}
