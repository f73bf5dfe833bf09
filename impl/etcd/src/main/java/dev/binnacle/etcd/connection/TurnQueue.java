package dev.binnacle.etcd.connection;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one event loop that have work in one direction. They take turns, and together they leave time for
 * the rest of the loop.
 *
 * <p>Netty reads its sockets only when it has run out of tasks, or after 100 ms. So a queue ends this <i>round</i>
 * when its time is used up. In the next round it gets as much time as the work outside of all queues has taken
 * meanwhile, so that neither starves. Owned by the event loop.
 */
final class TurnQueue {
    private static final Logger LOG = LoggerFactory.getLogger(TurnQueue.class);

    private final EventLoopTurns loop;
    private final Queue<Turn> waiting = new ArrayDeque<>();

    /** Negative after a step that took too long, which the next rounds pay for. */
    private long roundRestNs = EventLoopTurns.TURN_NS;

    private boolean isScheduled;

    /** The sum of all turns of connections that needed no second one. */
    private long briefTurnsNs;

    private int busyCount;

    TurnQueue(EventLoopTurns loop) {
        this.loop = loop;
    }

    /** The place of one connection. Each user has a bounded number of steps here. */
    final class Turn implements Executor {
        private final Queue<Runnable> steps = new ArrayDeque<>(1);
        private final Runnable afterSteps;
        private boolean isWaiting;
        private long restNs;

        /** Whether its last turn has not sufficed, and {@link #briefTurnsNs} at that time. */
        private boolean isBusy;

        private long briefTurnsBeforeNs;

        /** @param afterSteps writes what the steps have produced, which counts as a part of the turn */
        Turn(Runnable afterSteps) {
            this.afterSteps = afterSteps;
        }

        /** Runs {@code step} after the earlier ones, in a later task. */
        @Override
        public void execute(Runnable step) {
            steps.add(step);
            if (!isWaiting) {
                isWaiting = true;
                waiting.add(this);
            }
            if (!isScheduled) {
                isScheduled = true;
                loop.eventLoop.execute(TurnQueue.this::serve);
            }
        }

        /** For a connection that gets no further turn. */
        void runAllNow() {
            while (!steps.isEmpty()) {
                run(steps.remove());
            }
        }

        /** The busy connections together get as much time as the others, however many those are. */
        private long lengthNs() {
            return Math.max(EventLoopTurns.TURN_NS, isBusy ? (briefTurnsNs - briefTurnsBeforeNs) / busyCount : 0);
        }

        private void setBusy(boolean busy) {
            busyCount += Boolean.compare(busy, isBusy);
            isBusy = busy;
            briefTurnsBeforeNs = briefTurnsNs;
        }
    }

    private void serve() {
        while (roundRestNs > 0 && !waiting.isEmpty()) {
            serve(waiting.element());
        }
        isScheduled = roundRestNs <= 0;
        if (isScheduled) {
            loop.eventLoop.execute(this::awaitRound); // after the tasks that the steps have caused
        }
    }

    /** A turn that the end of the round interrupts goes on in the next round. */
    private void serve(Turn turn) {
        if (turn.restNs <= 0) {
            turn.restNs = turn.lengthNs();
        }
        long startNs = loop.nowNs();
        long durationNsMax = Math.min(turn.restNs, roundRestNs);
        for (Runnable step = turn.steps.poll(); step != null; ) {
            run(step);
            step = loop.nowNs() - startNs < durationNsMax ? turn.steps.poll() : null;
        }
        run(turn.afterSteps);
        boolean isDone = turn.steps.isEmpty(); // the write lets streams with unsent responses go on

        long durationNs = loop.countSince(startNs);
        roundRestNs -= durationNs;
        turn.restNs = isDone ? 0 : turn.restNs - durationNs;
        briefTurnsNs += isDone && !turn.isBusy ? durationNs : 0;
        if (turn.restNs <= 0) {
            waiting.remove();
            turn.setBusy(!isDone);
            turn.isWaiting = !turn.steps.isEmpty() && waiting.add(turn);
        }
    }

    private static void run(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            LOG.error("a step of a connection failed", e);
        }
    }

    /** Netty looks at its sockets before it runs a scheduled task, but not between other tasks. */
    private void awaitRound() {
        long otherWorkBeforeNs = loop.otherWorkNs();
        Runnable nextRound = () -> {
            roundRestNs += Math.max(EventLoopTurns.TURN_NS, loop.otherWorkNs() - otherWorkBeforeNs);
            serve();
        };
        var _ = loop.eventLoop.schedule(nextRound, 0, TimeUnit.NANOSECONDS);
    }
}
