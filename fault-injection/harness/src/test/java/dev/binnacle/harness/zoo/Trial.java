package dev.binnacle.harness.zoo;

import dev.binnacle.harness.FaultTest;
import dev.binnacle.harness.Node;
import dev.binnacle.harness.Nodes;
import dev.binnacle.harness.WithoutRoot;
import dev.binnacle.harness.Workload;
import dev.binnacle.harness.broker.Delivery;
import dev.binnacle.harness.broker.Ordering;
import dev.binnacle.harness.zoo.Packet.Kind;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;

/** Tests the system of one case as a user would, and compares the verdict with the right ones. */
final class Trial {
    private static final long SLOW_START_MS = 4_000;
    private static final int BEATS_TO_FAILOVER = 8;
    private static final int BEATS_TO_SLOW_FAILOVER = 30;

    /** It stands to the slow failover as the default does to that of a system which waits for most of a minute. */
    private static final Duration REACTION_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration RAISED_REACTION_TIMEOUT = Duration.ofSeconds(20);

    /** It is so long that a busy machine makes no call fail. Only a paused node leaves a call without any answer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration TIMEOUT_UNDER_PAUSES = Duration.ofSeconds(2);

    private final Case tried;
    private final AtomicInteger startingCount = new AtomicInteger();
    private volatile boolean hasStoppedBesideAStart;

    Trial(Case tried) {
        this.tried = tried;
    }

    /** Returns what is wrong with the harness in this case, if anything. */
    Optional<String> run(Path output) {
        long beginNs = System.nanoTime();
        Case.Verdict verdict = Case.Verdict.PASS;
        String text;
        try {
            text = test().output(output).run().text();
        } catch (AssertionError e) {
            text = String.valueOf(e.getMessage());
            verdict = text.startsWith("VIOLATION") ? Case.Verdict.VIOLATION : Case.Verdict.UNDECIDED;
        }
        System.out.println(
                "zoo: " + verdict + " after " + (System.nanoTime() - beginNs) / 1_000_000_000 + " s: " + tried);
        if (!tried.rightVerdicts().contains(verdict)) {
            return Optional.of(tried + " should be " + tried.rightVerdicts() + ":\n" + text);
        }
        return hasStoppedBesideAStart
                ? Optional.of(tried + " has lost a node while another was starting:\n" + text)
                : Optional.empty();
    }

    private FaultTest<Client> test() {
        int timeoutMs = (int) (tried.hits(Scenario.Hits.COMMANDS) ? TIMEOUT_UNDER_PAUSES : TIMEOUT).toMillis();
        FaultTest<Client> test = FaultTest.of(
                        nodes(), node -> new Client(node, tried.get(Client.Routing.class), timeoutMs))
                .noEffect(Client.Refusal.class::isInstance)
                .faults(tried.get(Scenario.class).fault.get())
                .faults(tried.get(Case.SecondFault.class).faults())
                .seed(tried.seed())
                .duration(Duration.ofSeconds(tried.has(Case.Pace.SLOW_START) ? 8 : 1)) // for a second kill
                .rate(18)
                .timeout(TIMEOUT)
                .reactionTimeout(
                        tried.has(Case.Pace.SLOW_FAILOVER) && tried.waitsForFailover()
                                ? RAISED_REACTION_TIMEOUT
                                : REACTION_TIMEOUT);
        if (tried.has(Case.Leader.KNOWN_LEADER)) {
            test.leader(Client::isPrimary);
        }
        if (tried.has(Case.Place.JVM)
                && tried.has(Case.Addresses.GIVEN_PORTS)
                && tried.has(Client.Routing.ASKS_FOR_ADDRESSES)
                && tried.hits(Scenario.Hits.LINKS)) {
            test.allowBypass("client");
        }
        if (!tried.defect().showsInAHistory()) {
            test.recoveryTimeout(Duration.ofSeconds(10)); // no wait is long enough for it
        }
        return withCalls(test);
    }

    private FaultTest<Client> withCalls(FaultTest<Client> test) {
        Scenario.Calls calls = tried.get(Scenario.class).calls;
        if (calls == Scenario.Calls.MESSAGES) {
            return test.rate(36)
                    .workload(Workload.queueWithoutAcks(
                            Delivery.AT_LEAST_ONCE,
                            Ordering.NONE,
                            (client, text) -> client.call(Kind.SEND, Long.parseLong(text)),
                            client -> {
                                int value = client.call(Kind.TAKE, 0).number();
                                return value == 0 ? null : Integer.toString(value);
                            }));
        }
        AtomicLong newest = new AtomicLong();
        test.operation((client, op) -> {
            long value = op.unique();
            op.write("add", value, client::add);
            newest.set(value);
        });
        if (calls == Scenario.Calls.ADDS_AND_READS) {
            test.operation((client, op) ->
                    op.call("contains", newest.get(), value -> client.read().contains(value.intValue())));
        }
        return test.model(calls == Scenario.Calls.ADDS ? "set-full" : "set").finalRead((client, op) -> {
            try (Client reader = new Client(op.node(), Client.Routing.FAILS_OVER, (int) TIMEOUT.toMillis())) {
                op.read("read", reader::read);
            }
        });
    }

    private Nodes nodes() {
        return switch (tried.get(Case.Place.class)) {
            case JVM -> Nodes.inJvm(Replica.COUNT, this::start, this::stop);
            case COMMANDS -> WithoutRoot.commands(Replica.COUNT, this::command);
            case COMMANDS_AS_ROOT -> Nodes.ofCommand(Replica.COUNT, this::command);
        };
    }

    private Server start(Node node) throws IOException, InterruptedException {
        startingCount.incrementAndGet();
        try {
            return new Server(settings(node));
        } finally {
            startingCount.decrementAndGet();
        }
    }

    /** A system whose nodes are each other's only backup would lose all if that happened. */
    private void stop(Server server) throws IOException {
        hasStoppedBesideAStart |= startingCount.get() > 0 && tried.has(Case.Health.CORRECT);
        server.close();
    }

    private List<String> command(Node node) throws URISyntaxException {
        Path classes = Path.of(
                Server.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmx32m",
                "-cp",
                classes.toString(),
                Server.class.getName()));
        words.addAll(settings(node).words());
        return words;
    }

    private Server.Settings settings(Node node) {
        Case.Addresses addresses = tried.get(Case.Addresses.class);
        boolean usesOwnPorts = addresses == Case.Addresses.OWN_PORTS;
        List<Integer> peerPorts = ports(node, peer -> usesOwnPorts ? peer.port("peer") : node.peerPort(peer, "peer"));
        boolean announces = addresses == Case.Addresses.SECOND_PORT
                || (!usesOwnPorts && tried.has(Client.Routing.ASKS_FOR_ADDRESSES));
        List<Integer> announcedPorts = ports(node, peer -> (announces ? peer.forClients() : peer).port("client"));
        return new Server.Settings(
                node.number() - 1,
                tried.defect(),
                node.directory(),
                tried.has(Case.Pace.SLOW_START) ? SLOW_START_MS : 0,
                tried.has(Case.Pace.SLOW_FAILOVER) ? BEATS_TO_SLOW_FAILOVER : BEATS_TO_FAILOVER,
                !usesOwnPorts,
                node.port("client"),
                peerPorts,
                addresses == Case.Addresses.SECOND_PORT ? announcedPorts : peerPorts,
                announcedPorts);
    }

    private static List<Integer> ports(Node node, ToIntFunction<Node> portOf) {
        return node.nodes().stream().map(portOf::applyAsInt).toList();
    }
}
