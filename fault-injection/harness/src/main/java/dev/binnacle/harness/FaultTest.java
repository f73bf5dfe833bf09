package dev.binnacle.harness;

import dev.binnacle.checker.model.Specification;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A test of a system under faults: it starts the nodes, runs operations on concurrent clients, injects faults, and
 * checks the recorded history against a model.
 *
 * <pre>{@code
 * Nodes nodes = Nodes.ofCommand(3, node -> List.of("store", "--listen", node.address("client")));
 * FaultTest.of(nodes, node -> new Client(node.address("client")))
 *         .operation((client, op) -> op.write("write", op.unique(), client::put))
 *         .operation((client, op) -> op.read("read", client::get))
 *         .faults(Fault.kill("one"), Fault.pause("majority"))
 *         .model("register")
 *         .run();
 * }</pre>
 *
 * <p>The methods change this object and return it. It is for one thread, but different tests can run in parallel.
 *
 * @param <C> the client of the system
 */
public final class FaultTest<C> {
    private static final int CLIENTS_MAX = 1_000;

    /**
     * What a client does in one turn: usually one call, which it makes through the recorder. An {@link Error}, such as
     * a failed assertion, fails the test. After a restart, a write to a register that nobody has read since is briefly
     * left out, because it would hide a loss.
     *
     * @param <C> the client of the system
     */
    @FunctionalInterface
    public interface Operation<C> {
        void run(C client, Recorder recorder) throws Exception;
    }

    private final Plan<C> plan;

    private FaultTest(Plan<C> plan) {
        this.plan = plan;
    }

    /**
     * Begins the description of a test.
     *
     * @param connect opens a client that uses one node. After an exception or a timeout, a client is replaced by a new
     *     one. It is then closed if it is {@link AutoCloseable}, unless it is the node's {@link Node#server} itself.
     */
    public static <C> FaultTest<C> of(Nodes nodes, Call<Node, C> connect) {
        return new FaultTest<>(new Plan<>(nodes, connect));
    }

    /** Prepares the system before the first operation. It is repeated on the next node until it throws nothing. */
    public FaultTest<C> setUp(Procedure<C> setUp) {
        plan.setUp = setUp;
        return this;
    }

    /** Adds an operation. For each turn of a client, the seed chooses one of them, all with the same probability. */
    public FaultTest<C> operation(Operation<C> operation) {
        plan.operations.add(operation);
        return this;
    }

    /**
     * Sets what a client of each node does at the end, when all faults are over and the other clients have stopped. It
     * is repeated until it returns normally, and the run is undecided if it never does at some node. At a node that
     * serves no reads, let it return without a call, or catch the refusal. What it leaves unread, or all
     * without it, is read with the reads of the operations; keys that stay unread are listed as not judged. With a
     * model of your own, that happens only without a final read, and only with calls that have no argument.
     */
    public FaultTest<C> finalRead(Operation<C> read) {
        plan.finalRead = read;
        return this;
    }

    /**
     * Sets the wait before the final reads, for a system that needs time to converge. The default is none, or a second
     * for {@code set-full} and {@code eventual-counter} without a {@link #finalRead}.
     */
    public FaultTest<C> quietTime(Duration time) {
        plan.quietTime = time;
        return this;
    }

    /** Names exceptions that prove that a call had no effect. After all others, its outcome is unknown. */
    public FaultTest<C> noEffect(Predicate<Exception> hadNoEffect) {
        plan.hadNoEffect = plan.hadNoEffect.or(hadNoEffect);
        return this;
    }

    /** Adds faults. Each is injected at least once, and one that cannot be injected fails the test. */
    public FaultTest<C> faults(Fault... faults) {
        plan.faults.addAll(List.of(faults));
        return this;
    }

    /**
     * Lets faults without a time also come in pairs that overlap at random, after each has come alone. A pair may hit a
     * majority. Actions and faults that destroy data stay alone.
     */
    public FaultTest<C> overlapFaults() {
        plan.overlapsFaults = true;
        return this;
    }

    /**
     * Injects only the faults of a file, with its targets, times and lengths. Each run leaves such a file as {@code
     * faults.txt}. It names faults of this test, so keep {@link #faults} as it is.
     */
    public FaultTest<C> replay(Path file) {
        plan.replayedFile = file;
        return this;
    }

    /** Tells whether a node is the leader now. An exception or a timeout means that it is not. */
    public FaultTest<C> leader(Call<Node, Boolean> isLeader) {
        plan.isLeader = isLeader;
        return this;
    }

    /**
     * Tells whether a node is ready: it has started or come back, and the next fault may hit another one. An exception
     * or a timeout means that it is not. Without this, a node is ready when its ports accept. Where a port belongs
     * to a role, as many nodes as before must accept there.
     */
    public FaultTest<C> ready(Call<Node, Boolean> isReady) {
        plan.isReady = isReady;
        return this;
    }

    /**
     * Names ports at which traffic may escape the faults, because it does not matter to the test. Such traffic
     * otherwise makes the run undecided. So does an announced address in the JVM under faults of links, because peers
     * may use it.
     */
    public FaultTest<C> allowBypass(String... portNames) {
        plan.allowedBypasses.addAll(List.of(portNames));
        return this;
    }

    /**
     * Names one of the checker's models or workloads, such as {@code register}, {@code list-append} or {@code bank}.
     */
    public FaultTest<C> model(String name) {
        plan.model = name;
        plan.specification = null;
        return this;
    }

    /**
     * Sets a model of your own. It gets the values as the history's file has them: whole numbers as {@code Long}, null
     * as {@code Nil.NIL}, collections as lists, and records as maps.
     */
    public FaultTest<C> model(Specification<?> specification) {
        plan.model = "";
        plan.specification = specification;
        return this;
    }

    /** Tests a message broker. The workload takes the place of the operations, the final read and the model. */
    public FaultTest<C> workload(Workload<C> workload) {
        plan.workload = workload;
        return operation((client, op) -> plan.driver().produce(client, op))
                .operation((client, op) -> plan.driver().consume(client, op))
                .finalRead((client, op) -> plan.driver().drain(client, op));
    }

    /** Sets the initial value of a named model, or the total of a bank. Without it, a register is absent at first. */
    public FaultTest<C> initial(Object value) {
        plan.initial = value;
        return this;
    }

    /** Names a weaker guarantee than the strictest, such as {@code serializable} or {@code sequential}. */
    public FaultTest<C> consistency(String name) {
        plan.consistency = name;
        return this;
    }

    /** Sets the seed. The default is the system property {@code binnacle.seed}, or else a random number. */
    public FaultTest<C> seed(long seed) {
        plan.seed = seed;
        return this;
    }

    /** Sets for how long the clients run at least. The default is ten seconds. */
    public FaultTest<C> duration(Duration time) {
        plan.duration = Plan.positive("the duration", time);
        return this;
    }

    /** Sets the number of clients, which use the nodes in turn. The default is two for each node, and at least six. */
    public FaultTest<C> clients(int count) {
        if (count < 1 || count > CLIENTS_MAX) {
            throw new IllegalArgumentException("a test has 1 to " + CLIENTS_MAX + " clients, not " + count);
        }
        plan.clientCount = count;
        return this;
    }

    /** Limits the operations that all clients together begin in a second. The default is 200. */
    public FaultTest<C> rate(int perSecond) {
        if (perSecond < 1) {
            throw new IllegalArgumentException("the rate must be at least 1, not " + perSecond);
        }
        plan.ratePerSecond = perSecond;
        return this;
    }

    /**
     * Sets after how long a call is given up, with an unknown outcome. The default is one second. So that no lock stays
     * taken, {@code acquire} and {@code release} may take until 5 s after their start or after a fault, and at most 30
     * s. If an {@code acquire} returns even later, its operation still goes on.
     */
    public FaultTest<C> timeout(Duration time) {
        plan.timeout = Plan.positive("the timeout", time);
        return this;
    }

    /**
     * Sets how long a fault without a fixed length waits for the system to react. The default is 15 seconds. While a
     * majority of the nodes does not serve, the fault also waits for the {@link #recoveryTimeout}.
     */
    public FaultTest<C> reactionTimeout(Duration time) {
        plan.reactionTimeout = Plan.positive("the reaction timeout", time);
        return this;
    }

    /** Sets how long the system may take to serve, after its start and after a fault. The default is a minute. */
    public FaultTest<C> recoveryTimeout(Duration time) {
        plan.recoveryTimeout = Plan.positive("the recovery timeout", time);
        return this;
    }

    /** Sets how long the checker may search before the run is undecided. The default is a minute. */
    public FaultTest<C> checkTimeout(Duration time) {
        plan.checkTimeout = Plan.positive("the check timeout", time);
        return this;
    }

    /** Sets where each run gets a folder for its history, page and logs. The default is {@code target/fault-tests}. */
    public FaultTest<C> output(Path folder) {
        plan.output = folder;
        return this;
    }

    /**
     * Runs the test, and prints the verdict if it passes. When this returns or throws, all nodes have ended.
     *
     * @throws AssertionError with the explanation, the seed and the page. Its message begins with {@code VIOLATION} if
     *     the history contradicts the model. It begins with {@code UNDECIDED} if the run proves nothing: too little has
     *     succeeded, nothing shows that a fault has happened or that the system has reacted, a node does not come
     *     back, or the thread was interrupted.
     * @throws IllegalStateException if the test has no operation or no model, or both a model and a workload
     * @throws IllegalArgumentException if the file of {@link #replay} cannot be read or does not fit the test
     */
    public Result run() {
        if (plan.operations.isEmpty()) {
            throw new IllegalStateException("the test has no operation; add one with operation(...)");
        }
        if (plan.workload != null) {
            plan.driver = plan.workload.newDriver(plan);
        } else if (plan.model.isEmpty() && plan.specification == null) {
            throw new IllegalStateException("the test has no model; name one, as in model(\"register\")");
        }
        if (plan.replayedFile != null) {
            plan.replayed = FaultFile.read(plan.replayedFile, plan.faults, plan.nodes.names());
        }
        Result result = new Run<>(plan).execute();
        System.out.println(result.text());
        return result;
    }
}
