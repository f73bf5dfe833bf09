package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The thread that takes the turns of one client, until it is stopped or given up. The calls run on this thread itself,
 * so {@link Clients} watches its deadline from outside. Once it is given up, nothing that it does reaches the history.
 *
 * <p>Locks are the exception, because one that nobody releases would block all clients for good. Their calls outwait
 * faults, and an operation whose acquire returns even later still goes on, with calls of unknown outcome.
 */
final class ClientThread<C> {
    private static final Duration CONNECT_TIMEOUT_MIN = Duration.ofSeconds(10);
    private static final String ACQUIRE = "acquire";
    private static final Set<String> CALLS_OF_LOCKS = Set.of(ACQUIRE, "release");

    /** A call of a lock gets this long after its start, and after the end of a fault. */
    private static final long LOCK_WAIT_NS = 5_000_000_000L;

    private static final long LOCK_WAIT_NS_MAX = 30_000_000_000L;
    private static final int LATE_CALLS_MAX = 100;

    /** What a call that has returned tells. */
    record Reply(boolean hasHeld, @Nullable Object result) {
        static Reply of(@Nullable Object result) {
            return new Reply(true, result);
        }
    }

    /** Unwinds the thread. It is no exception, so that no loop of retries in an operation catches it. */
    private static final class GivenUp extends Error {}

    private final Clients<C> all;
    private final Turns<C> turns;
    private final Plan<C> plan;
    private final RunClock clock;
    private final HistoryFile history;
    private final Thread thread;
    private final AtomicReference<@Nullable AutoCloseable> toClose = new AtomicReference<>();
    private @Nullable C client; // of the thread
    private int operationIndex; // of the thread
    private boolean hasLeftOutWrite; // in this turn; of the thread

    // Guarded by this.
    private long deadlineNs = Long.MAX_VALUE;
    private HistoryFile.@Nullable OpenCall openCall;
    private Ledger.@Nullable Access openAccess;
    private String name = ""; // in the history; empty if the next call needs a new one
    private boolean isGivenUp;
    private int lateCallsLeft; // after an acquire that has returned too late

    ClientThread(Clients<C> all, Turns<C> turns, Plan<C> plan, RunClock clock, HistoryFile history) {
        this.all = all;
        this.turns = turns;
        this.plan = plan;
        this.clock = clock;
        this.history = history;
        this.thread = new Thread(this::run, "binnacle: a client of " + turns.node());
        thread.setDaemon(true);
    }

    Thread thread() {
        return thread;
    }

    Node node() {
        return turns.node();
    }

    long unique() {
        return turns.unique();
    }

    long countTransaction() {
        return all.countTransaction();
    }

    private void run() {
        try {
            for (Optional<Turns.Turn<C>> turn = turns.await(); turn.isPresent(); turn = turns.await()) {
                take(turn.get());
                setDeadline(Long.MAX_VALUE);
            }
            disconnect();
        } catch (Error e) {
            if (!isGivenUp()) {
                all.abort(e);
            }
        } finally {
            closeClient();
        }
    }

    private void take(Turns.Turn<C> turn) {
        long startNs = clock.nowNs();
        operationIndex = turn.index();
        try {
            C connected = connect();
            allow(plan.timeout);
            boolean isComplete = runOperation(turn, connected);
            setDeadline(Long.MAX_VALUE);
            if (isComplete) {
                turns.succeeded(turn, startNs);
            }
        } catch (Exception e) {
            setDeadline(Long.MAX_VALUE);
            history.addError(node(), clock.nowNs(), e.toString());
            if (client == null) {
                all.activity().noteUnreachable(node());
            }
            disconnect();
            turns.failed();
        }
    }

    /** Returns whether the operation has made all of its calls. */
    private boolean runOperation(Turns.Turn<C> turn, C connected) throws Exception {
        hasLeftOutWrite = false;
        try {
            turn.operation().run(connected, new Recorder(this, turn.random(), null, null));
        } catch (Skip | AssertionError e) {
            if (!hasLeftOutWrite) { // otherwise the operation may have missed its own write
                throw e;
            }
        }
        return !hasLeftOutWrite;
    }

    /** Whether this call must be left out, because it would overwrite what nobody has read since a restart. */
    boolean leavesOut(String function, @Nullable Object key, @Nullable Object argument) {
        boolean leavesOut = !turns.isFinal() && all.ledger().wouldHideLoss(function, key, argument, clock.nowNs());
        hasLeftOutWrite |= leavesOut;
        return leavesOut;
    }

    private C connect() throws Exception {
        C connected = client;
        if (connected == null) {
            allow(Collections.max(List.of(plan.timeout, CONNECT_TIMEOUT_MIN)));
            connected = Objects.requireNonNull(plan.connect.apply(node()), "the test has connected null");
            toClose.set(all.closerOf(connected, node()));
            client = connected;
        }
        return connected;
    }

    /** The next connection is another session, so it gets another name. */
    void disconnect() {
        synchronized (this) {
            allow(plan.timeout);
            name = "";
        }
        client = null;
        closeClient();
        setDeadline(Long.MAX_VALUE);
    }

    /** Any thread may call this. */
    void closeClient() {
        AutoCloseable open = toClose.getAndSet(null);
        try {
            if (open != null) {
                open.close();
            }
        } catch (Exception e) {
            // A client whose connection is broken may fail to close, and is not used again anyway.
        }
    }

    /** For code of the library that runs long between two calls. */
    void renewDeadline() {
        allow(plan.timeout);
    }

    private void allow(Duration time) {
        setDeadline(clock.nowNs() + time.toNanos());
    }

    private synchronized void setDeadline(long atNs) {
        if (isGivenUp) {
            throw new GivenUp();
        }
        deadlineNs = atNs;
    }

    /** Runs a call of the system under test, and adds it to the history however it ends. */
    <R> R record(
            String function,
            @Nullable Object key,
            @Nullable Object argument,
            Callable<R> call,
            Function<R, Reply> toReply)
            throws Exception {
        Ledger.Access access = all.ledger().accessOf(function, key, argument);
        String fields = (key == null ? "" : ",\"key\":" + JsonValues.of(key))
                + (argument == null ? "" : ",\"value\":" + JsonValues.of(argument));
        if (!begin(function, fields, access)) {
            return call.call();
        }
        HistoryFile.Ending ending = HistoryFile.Ending.INFO;
        long returnNs = 0;
        String result = "";
        try {
            R returned = call.call();
            returnNs = clock.nowNs();
            requirePower();
            Reply reply = toReply.apply(returned);
            result = reply.result() == null ? "" : JsonValues.of(reply.result());
            ending = reply.hasHeld() ? HistoryFile.Ending.OK : HistoryFile.Ending.REFUSED;
            return returned;
        } catch (Exception e) {
            returnNs = clock.nowNs();
            ending = hadNoEffect(e) && !all.cluster().isDying(node())
                    ? HistoryFile.Ending.FAIL
                    : HistoryFile.Ending.INFO;
            throw e;
        } finally {
            end(ending, returnNs, result);
        }
    }

    private void requirePower() throws IOException {
        if (all.cluster().isDying(node())) {
            throw new IOException(node() + " has answered after its power was cut");
        }
    }

    boolean hadNoEffect(Exception failure) {
        try {
            return plan.hadNoEffect.test(failure);
        } catch (RuntimeException e) {
            return false; // as for an exception without a message: nothing is proved
        }
    }

    /** Returns false if the call has been recorded with an unknown outcome already. */
    private synchronized boolean begin(String function, String fields, Ledger.Access access) {
        if (lateCallsLeft > 0 && all.isRecording()) {
            lateCallsLeft--;
            history.addCall(
                    new HistoryFile.OpenCall(turns.nameNewSession(), node(), function, fields, false, clock.nowNs()),
                    HistoryFile.Ending.INFO,
                    0,
                    "");
            return false;
        }
        allow(plan.timeout);
        if (openCall != null) {
            throw new AssertionError("'" + function + "' was called within '" + openCall.function()
                    + "'; a client records one call after the other");
        }
        if (name.isEmpty()) {
            name = turns.nameNewSession();
        }
        openCall = new HistoryFile.OpenCall(name, node(), function, fields, turns.isFinal(), clock.nowNs());
        openAccess = access;
        if (!turns.isFinal()) {
            all.ledger().noteUse(operationIndex, access);
        }
        return true;
    }

    private synchronized void end(HistoryFile.Ending ending, long returnNs, String result) {
        HistoryFile.OpenCall ended = Objects.requireNonNull(openCall);
        if (isGivenUp && ending == HistoryFile.Ending.OK && ended.function().equals(ACQUIRE)) {
            lateCallsLeft = LATE_CALLS_MAX;
            Thread.interrupted();
            return;
        }
        allow(plan.timeout);
        add(ended, ending, returnNs, result);
        openCall = null;
        if (ending == HistoryFile.Ending.INFO) {
            name = ""; // that call stays open for good
        }
    }

    private void add(HistoryFile.OpenCall call, HistoryFile.Ending ending, long returnNs, String result) {
        history.addCall(call, ending, returnNs, result);
        // A lock that refuses everybody does not serve.
        boolean isAnswered = ending == HistoryFile.Ending.OK
                || (ending == HistoryFile.Ending.REFUSED && !call.function().equals(ACQUIRE));
        all.activity().noteCall(node(), call.function(), call.callNs(), isAnswered);
        all.ledger().noteEnd(Objects.requireNonNull(openAccess), call, ending, result);
    }

    private long dueNs() {
        if (openCall == null || !CALLS_OF_LOCKS.contains(openCall.function())) {
            return deadlineNs;
        }
        long waitEndNs = Math.max(openCall.callNs(), all.lastFaultNs()) + LOCK_WAIT_NS;
        return Math.max(deadlineNs, Math.min(waitEndNs, openCall.callNs() + LOCK_WAIT_NS_MAX));
    }

    synchronized boolean isGivenUp() {
        return isGivenUp;
    }

    /** Gives up the thread if its deadline is before this time. Returns whether it has done so now. */
    synchronized boolean giveUpIfDueBy(long timeNs) {
        if (isGivenUp || dueNs() > timeNs || !thread.isAlive()) {
            return false;
        }
        isGivenUp = true;
        if (openCall != null) {
            add(openCall, HistoryFile.Ending.INFO, 0, "");
        } else {
            all.activity().noteUnreachable(node());
        }
        history.addError(
                node(),
                clock.nowNs(),
                openCall == null ? "timeout outside a call" : "timeout of " + openCall.function());
        return true;
    }
}
