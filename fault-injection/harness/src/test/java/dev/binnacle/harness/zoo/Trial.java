package dev.binnacle.harness.zoo;

import dev.binnacle.harness.ContainerNodes;
import dev.binnacle.harness.Fault;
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
import java.util.Set;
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

    /** It is also how long a fault lasts to which the system need not react, and a misreading takes a while. */
    private static final Duration MISREADING_TIMEOUT = Duration.ofSeconds(7);

    private static final Duration RAISED_REACTION_TIMEOUT = Duration.ofSeconds(20);

    /** It is so long that a busy machine makes no call fail. Only a paused node leaves a call without any answer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration TIMEOUT_UNDER_PAUSES = Duration.ofSeconds(2);

    private final Case tried;
    private final boolean hidesTheDefect;
    private final AtomicInteger startingCount = new AtomicInteger();
    private volatile boolean hasStoppedBesideAStart;

    Trial(Case tried) {
        this(tried, false);
    }

    private Trial(Case tried, boolean hidesTheDefect) {
        this.tried = tried;
        this.hidesTheDefect = hidesTheDefect;
    }

    /** With kills and partitions in place of the fault of the scenario, the system must pass. */
    static Trial underPlainFaults(Case tried) {
        return new Trial(tried, true);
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
                "zoo: " + verdict + " after " + (System.nanoTime() - beginNs) / 1_000_000_000 + " s: " + this);
        Set<Case.Verdict> right = hidesTheDefect ? Set.of(Case.Verdict.PASS) : tried.rightVerdicts();
        if (!right.contains(verdict)) {
            return Optional.of(this + " should be " + right + ":\n" + text);
        }
        return hasStoppedBesideAStart
                ? Optional.of(tried + " has lost a node while another was starting:\n" + text)
                : Optional.empty();
    }

    @Override
    public String toString() {
        return tried + (hidesTheDefect ? " under plain faults" : "");
    }

    FaultTest<Client> test() {
        int timeoutMs = (int) (tried.hits(Scenario.Hits.COMMANDS) ? TIMEOUT_UNDER_PAUSES : TIMEOUT).toMillis();
        Case.Place place = tried.get(Case.Place.class);
        RoundTrips roundTrips = new RoundTrips(
                tried.defect() == Defect.DRIVER_DROPS_IF_ANSWERS_STALL,
                tried.defect() == Defect.DRIVER_DROPS_IF_LARGE_REQUESTS_ARE_SLOW);
        Client.Driver driver = new Client.Driver(place, tried.get(Client.Routing.class), timeoutMs, roundTrips);
        FaultTest<Client> test = FaultTest.of(nodes(), node -> new Client(node, driver))
                .noEffect(Client.Refusal.class::isInstance)
                .seed(tried.seed())
                .duration(Duration.ofSeconds(tried.has(Case.Pace.SLOW_START) ? 8 : 1)) // for a second kill
                .rate(18)
                .timeout(TIMEOUT)
                .reactionTimeout(reactionTimeout());
        if (tried.has(Case.Leader.KNOWN_LEADER)) {
            test.leader(node -> Client.ask(node, place, Kind.ARE_YOU_THE_PRIMARY));
        }
        if (tried.hits(Scenario.Hits.FILES)) {
            test.ready(node -> Client.ask(node, place, Kind.HAVE_YOU_CAUGHT_UP));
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
        return withCalls(withFaults(test));
    }

    private Duration reactionTimeout() {
        if (tried.has(Case.Pace.SLOW_FAILOVER) && tried.waitsForFailover()) {
            return RAISED_REACTION_TIMEOUT;
        }
        return tried.get(Scenario.class).defect.needsItsOwnFault() ? MISREADING_TIMEOUT : REACTION_TIMEOUT;
    }

    private FaultTest<Client> withFaults(FaultTest<Client> test) {
        if (hidesTheDefect) {
            return test.faults(Fault.kill("one"), Fault.partition("one"));
        }
        if (tried.has(Scenario.OVERLAP)) {
            test.faults(Scenario.forLong(Fault.kill("n3"))).overlapFaults();
        }
        return test.faults(tried.get(Scenario.class).fault.get())
                .faults(tried.get(Case.SecondFault.class).faults());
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
            if (calls == Scenario.Calls.ADDS_AND_READS) {
                op.read("read", client::read); // a deposed primary may well have the newest value, but not all
            }
            long value = op.unique();
            op.write("add", value, client::add);
            newest.set(value);
        });
        if (calls == Scenario.Calls.ADDS_AND_READS) {
            test.operation((client, op) ->
                    op.call("contains", newest.get(), value -> client.read().contains(value.intValue())));
        }
        Client.Driver finalDriver = new Client.Driver(
                tried.get(Case.Place.class),
                Client.Routing.FAILS_OVER,
                (int) TIMEOUT.toMillis(),
                new RoundTrips(false, false));
        return test.model(calls == Scenario.Calls.ADDS ? "set-full" : "set").finalRead((client, op) -> {
            try (Client reader = new Client(op.node(), finalDriver)) {
                op.read("read", reader::read);
            }
        });
    }

    private Nodes nodes() {
        return switch (tried.get(Case.Place.class)) {
            case JVM -> Nodes.inJvm(Replica.COUNT, this::start, this::stop);
            case COMMANDS -> WithoutRoot.commands(Replica.COUNT, this::command);
            case COMMANDS_AS_ROOT -> Nodes.ofCommand(Replica.COUNT, this::command);
            case CONTAINERS -> ContainerNodes.of(Replica.COUNT, node -> Enclosure.of(node, classes(), command(node)));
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

    private static Path classes() throws URISyntaxException {
        return Path.of(
                Server.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private List<String> command(Node node) throws URISyntaxException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmx32m",
                "-Dsun.net.inetaddr.ttl=0", // a container may come back with another address
                "-Dsun.net.inetaddr.negative.ttl=0",
                "-cp",
                classes().toString(),
                Server.class.getName()));
        words.addAll(settings(node).words());
        return words;
    }

    private Server.Settings settings(Node node) {
        Case.Addresses addresses = tried.get(Case.Addresses.class);
        boolean usesOwnPorts = addresses == Case.Addresses.OWN_PORTS;
        Case.Place place = tried.get(Case.Place.class);
        boolean isContainer = place == Case.Place.CONTAINERS;
        List<Integer> peerPorts = isContainer
                ? ports(node, _ -> Enclosure.PEER_PORT)
                : ports(node, peer -> usesOwnPorts ? peer.port("peer") : node.peerPort(peer, "peer"));
        boolean announces = addresses == Case.Addresses.SECOND_PORT
                || (!usesOwnPorts && tried.has(Client.Routing.ASKS_FOR_ADDRESSES));
        List<Integer> announcedPorts = ports(node, peer -> place.clientPortOf(announces ? peer.forClients() : peer));
        List<Integer> secondPorts =
                isContainer ? ports(node, _ -> Case.Place.CLIENT_PORT_OF_A_CONTAINER) : announcedPorts;
        Server.Network network = isContainer
                ? Server.Network.HOSTS_WITH_DATAGRAMS
                : tried.filtersLinks() ? Server.Network.LOOPBACK_WITH_DATAGRAMS : Server.Network.LOOPBACK;
        return new Server.Settings(
                node.number() - 1,
                tried.defect(),
                isContainer ? Enclosure.DATA : node.directory(),
                network,
                tried.has(Case.Pace.SLOW_START) ? SLOW_START_MS : 0,
                tried.has(Case.Pace.SLOW_FAILOVER) ? BEATS_TO_SLOW_FAILOVER : BEATS_TO_FAILOVER,
                !usesOwnPorts,
                isContainer ? Case.Place.CLIENT_PORT_OF_A_CONTAINER : node.port("client"),
                peerPorts,
                addresses == Case.Addresses.SECOND_PORT ? secondPorts : peerPorts,
                announcedPorts);
    }

    private static List<Integer> ports(Node node, ToIntFunction<Node> portOf) {
        return node.nodes().stream().map(portOf::applyAsInt).toList();
    }
}
