package dev.binnacle.etcd.connection;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one event loop that have work in one direction. They take turns, and together they leave time for
 * the rest of the loop.
 *
 * <p>Netty reads its sockets only when it has run out of tasks, or after 100 ms. So a queue ends this <i>round</i>
 * when its time is used up. In the next round it gets as much time as the work outside of all queues has taken
 * meanwhile, so that neither starves.
 *
 * <p>A connection is <i>busy</i> if its last turn has not sufficed, or has left output behind. The busy connections
 * stand in a line of their own, which gets as much time as that of the others, however many those are. Owned by the
 * event loop.
 */
final class TurnQueue {
    private static final Logger LOG = LoggerFactory.getLogger(TurnQueue.class);

    private final EventLoopTurns loop;
    private final Queue<Turn> brief = new ArrayDeque<>();
    private final Queue<Turn> busy = new ArrayDeque<>();

    /** Negative after a step that took too long, which the next rounds pay for. */
    private long roundRestNs = EventLoopTurns.TURN_NS;

    private boolean isScheduled;

    /** How much more time the brief turns have had than the busy ones. A line gains no lead while it is alone. */
    private long briefLeadNs;

    TurnQueue(EventLoopTurns loop) {
        this.loop = loop;
    }

    /** The place of one connection. Each user has a bounded number of steps here. */
    final class Turn implements Executor {
        private final Queue<Runnable> steps = new ArrayDeque<>(1);
        private final BooleanSupplier flush;
        private boolean isWaiting;
        private boolean isBusy;
        private long restNs;

        /** @param flush writes what the steps have produced, as a part of the turn; returns whether some is left */
        Turn(BooleanSupplier flush) {
            this.flush = flush;
        }

        /** Runs {@code step} after the earlier ones, in a later task. */
        @Override
        public void execute(Runnable step) {
            steps.add(step);
            if (!isWaiting) {
                lineUp();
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

        private void lineUp() {
            isWaiting = true;
            (isBusy ? busy : brief).add(this);
        }
    }

    private void serve() {
        while (roundRestNs > 0 && !(brief.isEmpty() && busy.isEmpty())) {
            if (busy.isEmpty()) {
                briefLeadNs = Math.min(0, briefLeadNs + serveFirst(brief));
            } else if (brief.isEmpty()) {
                briefLeadNs = Math.max(0, briefLeadNs - serveFirst(busy));
            } else if (briefLeadNs > 0) {
                briefLeadNs -= serveFirst(busy);
            } else {
                briefLeadNs += serveFirst(brief);
            }
        }
        isScheduled = roundRestNs <= 0;
        if (isScheduled) {
            loop.eventLoop.execute(this::awaitRound); // after the tasks that the steps have caused
        }
    }

    /** Returns the time that it has taken. A turn that the end of the round interrupts goes on in a later round. */
    private long serveFirst(Queue<Turn> line) {
        Turn turn = line.element();
        if (turn.restNs <= 0) {
            turn.restNs = EventLoopTurns.TURN_NS;
        }
        long startNs = loop.nowNs();
        long durationNsMax = Math.min(turn.restNs, roundRestNs);
        for (Runnable step = turn.steps.poll(); step != null; ) {
            run(step);
            step = loop.nowNs() - startNs < durationNsMax ? turn.steps.poll() : null;
        }
        run(() -> turn.isBusy = turn.flush.getAsBoolean());
        boolean isDone = turn.steps.isEmpty(); // the write lets streams with unsent responses go on

        long durationNs = loop.countSince(startNs);
        roundRestNs -= durationNs;
        turn.restNs = isDone ? 0 : turn.restNs - durationNs;
        if (turn.restNs <= 0) {
            line.remove();
            turn.isWaiting = false;
            turn.isBusy |= !isDone;
            if (!isDone) {
                turn.lineUp();
            }
        }
        return durationNs;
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
