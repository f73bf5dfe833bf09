package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients of a run, and the watchdog that replaces the thread of a client whose call takes too long. */
final class Clients<C> implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 10;
    private static final Duration NODE_CHECK_INTERVAL = Duration.ofMillis(500);

    /** Before the first fault, each node gets this long to show that it serves. */
    private static final Duration FIRST_ANSWERS = Duration.ofSeconds(3);

    /** While so many threads hang for good, no new one is started. */
    private static final int HANGING_THREADS_MAX = 1_000;

    private final Plan<C> plan;
    private final NodeCluster cluster;
    private final RunClock clock;
    private final HistoryFile history;
    private final Activity activity;
    private final Ledger ledger;
    private final SplittableRandom seeds;
    private final AtomicLong transactionCount = new AtomicLong();
    private final AtomicReference<@Nullable Error> abortion = new AtomicReference<>();
    private final List<Turns<C>> clients = new CopyOnWriteArrayList<>();
    private final Map<Turns<C>, ClientThread<C>> threads = new LinkedHashMap<>(); // guarded by this
    private final List<BooleanSupplier> hanging = new ArrayList<>(); // whether each still hangs; guarded by this
    private final AtomicInteger activeFaultCount = new AtomicInteger();
    private volatile long lastHealingNs;
    private volatile boolean isClosed;

    Clients(Plan<C> plan, NodeCluster cluster, RunClock clock, HistoryFile history) {
        this.plan = plan;
        this.cluster = cluster;
        this.clock = clock;
        this.history = history;
        this.activity = new Activity(clock, plan.timeout);
        this.ledger = new Ledger(plan);
        this.seeds = new SplittableRandom(plan.seed);
    }

    Activity activity() {
        return activity;
    }

    Ledger ledger() {
        return ledger;
    }

    NodeCluster cluster() {
        return cluster;
    }

    long nowNs() {
        return clock.nowNs();
    }

    boolean hasClientAt(String node) {
        return cluster.node(node).number() <= plan.clientCount;
    }

    /** @param change 1 when a fault has begun, and -1 when it has ended */
    void countActiveFault(int change) {
        lastHealingNs = clock.nowNs();
        activeFaultCount.addAndGet(change);
        boolean areAllDown = change > 0 && cluster.members().stream().noneMatch(cluster::isRunning);
        clients.forEach(turns -> turns.setHeld(areAllDown));
    }

    /** The latest time at which a fault was active. */
    long lastFaultNs() {
        return activeFaultCount.get() > 0 ? clock.nowNs() : lastHealingNs;
    }

    /** Waits until each node accepts a client, and prepares the system. Nothing of this is recorded. */
    void setUp() throws IOException {
        long endNs = clock.nowNs() + plan.recoveryTimeout.toNanos();
        for (Node node : cluster.nodes()) {
            repeat("the first connection", List.of(node), client -> {}, endNs);
        }
        repeat("the set-up", cluster.nodes(), plan.setUp, clock.nowNs() + plan.recoveryTimeout.toNanos());
    }

    private void repeat(String what, List<Node> nodes, Procedure<C> code, long endNs) throws IOException {
        for (int attempt = 0; ; attempt++) {
            Node node = nodes.get(attempt % nodes.size());
            try {
                Task.run(what + " at " + node, () -> use(node, code)).await(plan.recoveryTimeout);
                return;
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted() || e.getCause() instanceof Error) {
                    throw e;
                }
                cluster.requireRunning();
                if (clock.nowNs() > endNs) {
                    throw e;
                }
                clock.waitMs(20 * POLL_INTERVAL_MS);
            }
        }
    }

    private void use(Node node, Procedure<C> code) throws Exception {
        C client = plan.connect.apply(cluster.view(node.name(), Node.Caller.CLIENT));
        AutoCloseable closer = closerOf(client, node);
        try (closer) {
            code.accept(client);
        }
    }

    @SuppressWarnings("ReferenceEquality") // closing the server itself would stop the node
    AutoCloseable closerOf(C client, Node node) {
        return client instanceof AutoCloseable open && cluster.server(node).orElse(null) != client ? open : () -> {};
    }

    void start() {
        for (int index = 0; index < plan.clientCount; index++) {
            add(cluster.nodes().get(index % plan.nodes.count()), plan.operations);
        }
        Task.run("the watchdog", () -> {
            while (!isClosed) {
                giveUpThreadsDueBy(clock.nowNs());
                clock.waitMs(pollIntervalMs(plan.timeout.toNanos()));
            }
        });
    }

    /** A hundredth of a time is exact enough. */
    private static long pollIntervalMs(long timeNs) {
        return Math.clamp(timeNs / 100_000_000, POLL_INTERVAL_MS, 10 * POLL_INTERVAL_MS);
    }

    private synchronized Turns<C> add(Node node, List<FaultTest.Operation<C>> operations) {
        Turns<C> turns = new Turns<>(
                plan, clients.size(), cluster.view(node.name(), Node.Caller.CLIENT), clock, seeds.split(), operations);
        clients.add(turns);
        startThread(turns);
        return turns;
    }

    private void startThread(Turns<C> turns) {
        ClientThread<C> thread = new ClientThread<>(this, turns, plan, clock, history);
        threads.put(turns, thread);
        thread.thread().start();
    }

    private synchronized void giveUpThreadsDueBy(long timeNs) {
        hanging.removeIf(stillHangs -> !stillHangs.getAsBoolean());
        for (Turns<C> turns : clients) {
            ClientThread<C> thread = Objects.requireNonNull(threads.get(turns));
            if (thread.giveUpIfDueBy(timeNs)) {
                // A blocked socket ignores the interrupt, but not the closing of its client. Either can hang in turn.
                Task<?> interrupting = Task.run("the interrupt of a client", thread.thread()::interrupt);
                Task<?> closing = Task.run("the closing of a client", thread::closeClient);
                hanging.add(() -> thread.thread().isAlive() || !interrupting.isDone() || !closing.isDone());
                turns.timedOut(plan.timeout);
            }
            if (thread.isGivenUp() && !turns.isStopped() && hanging.size() < HANGING_THREADS_MAX) {
                startThread(turns);
            }
        }
    }

    long countTransaction() {
        return transactionCount.getAndIncrement();
    }

    /** An error in an operation is a mistake of the test, or an assertion of its own. */
    void abort(Error error) {
        abortion.compareAndSet(null, error);
        clients.forEach(Turns::stop);
    }

    Optional<Error> abortion() {
        return Optional.ofNullable(abortion.get());
    }

    /** Returns false after the limit, an interrupt or an abortion. */
    boolean await(BooleanSupplier condition, Duration limit) {
        long endNs = clock.nowNs() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (!mayWaitUntil(endNs)) {
                return false;
            }
            clock.waitMs(POLL_INTERVAL_MS);
        }
        return true;
    }

    boolean mayWaitUntil(long endNs) {
        return clock.nowNs() < endNs && !Thread.currentThread().isInterrupted() && abortion.get() == null;
    }

    /**
     * Waits until each operation has succeeded anew and as many nodes serve as before, or a node has ended. Returns
     * what is missing, as phrases that a time can follow.
     */
    List<String> awaitService() {
        long sinceNs = clock.nowNs();
        Supplier<List<String>> missing = () -> Stream.concat(
                        IntStream.range(0, plan.operations.size())
                                .filter(index ->
                                        clients.stream().noneMatch(turns -> turns.hasSucceededSince(index, sinceNs)))
                                .mapToObj(index -> "operation " + (index + 1) + " of the test has not succeeded"),
                        activity.missingServices(sinceNs).stream())
                .toList();
        long endNs = sinceNs + plan.recoveryTimeout.toNanos();
        boolean isServing;
        do {
            isServing = await(() -> missing.get().isEmpty(), NODE_CHECK_INTERVAL);
        } while (!isServing && mayWaitUntil(endNs) && cluster.members().stream().allMatch(cluster::isRunning));
        return missing.get();
    }

    /** Gives each node the time to answer, because only a node that has served must serve again. */
    void awaitFirstAnswers() {
        await(
                () -> cluster.members().stream()
                        .filter(this::hasClientAt)
                        .allMatch(node -> activity.hasAnswered(node, 0)),
                Collections.min(List.of(plan.duration, FIRST_ANSWERS)));
    }

    /** Lets the open operations end or time out. */
    void stop() {
        clients.forEach(Turns::stop);
        if (!await(this::haveThreadsEnded, plan.recoveryTimeout.plus(plan.timeout))) {
            giveUpThreadsDueBy(Long.MAX_VALUE);
        }
    }

    private synchronized boolean haveThreadsEnded() {
        return threads.values().stream()
                .allMatch(each -> each.isGivenUp() || !each.thread().isAlive());
    }

    /** Tries the final read at these nodes. Returns those at which it has not succeeded. */
    List<Node> readFinally(List<Node> nodes, FaultTest.Operation<C> read) {
        List<Turns<C>> readers =
                nodes.stream().map(node -> add(node, List.of(read))).toList();
        Predicate<Turns<C>> hasRead = turns -> turns.hasSucceededSince(0, 0);
        await(() -> readers.stream().allMatch(hasRead), plan.recoveryTimeout);
        stop();
        return readers.stream().filter(hasRead.negate()).map(Turns::node).toList();
    }

    boolean isRecording() {
        return !isClosed;
    }

    /** After this, no client adds to the history. */
    @Override
    public void close() {
        isClosed = true;
        clients.forEach(Turns::stop);
        giveUpThreadsDueBy(Long.MAX_VALUE);
    }
}
