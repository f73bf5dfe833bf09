package dev.binnacle.harness;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import dev.binnacle.harness.cluster.Containers;
import dev.binnacle.harness.cluster.Suspension;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.SocketTable;
import dev.binnacle.local.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/** Nodes that are containers. Their engine kills, pauses and starts them. */
final class ContainerCluster extends NodeCluster {
    private static final int TERMINATION_TIMEOUT_SECONDS = 5;
    private static final int PROBE_TIMEOUT_MS = 200;
    private static final Duration DOWNLOAD_LIMIT = Duration.ofMinutes(10);

    private final Call<Node, GenericContainer<?>> factory;
    private final DockerClient docker = DockerClientFactory.lazyClient();
    private final Network network = Network.newNetwork();
    private final Containers containers = new Containers();
    private final Map<String, GenericContainer<?>> created = new ConcurrentHashMap<>();
    private final Map<String, Integer> mappedPorts = new HashMap<>(); // by node and exposed port; guarded by this
    private final Map<String, Pause> pauses = new HashMap<>();

    ContainerCluster(long seed, Call<Node, GenericContainer<?>> factory) {
        super(seed);
        this.factory = factory;
    }

    @Override
    Task<?> beginFirstStart(Node node) {
        return Task.run("the start of " + node, () -> {
            GenericContainer<?> container = factory.apply(node);
            if (container.getNetwork() == null) {
                container.withNetwork(network);
            }
            boolean isLocal = InetAddress.getByName(host()).isLoopbackAddress();
            container
                    .withNetworkAliases(node.name())
                    .withCreateContainerCmdModifier(each -> fixPorts(node, each, isLocal));
            created.put(node.name(), container);
            containers.start(node.name(), container, log(node));
        });
    }

    /** The engine would choose other ports at each start. */
    private void fixPorts(Node node, CreateContainerCmd command, boolean isLocal) {
        Ports ports = new Ports();
        for (ExposedPort exposed : Objects.requireNonNullElse(command.getExposedPorts(), new ExposedPort[0])) {
            int port = reservePort(node, exposed.getPort());
            ports.bind(
                    exposed, isLocal ? Ports.Binding.bindIpAndPort("127.0.0.1", port) : Ports.Binding.bindPort(port));
        }
        Objects.requireNonNull(command.getHostConfig()).withPortBindings(ports);
    }

    private synchronized int reservePort(Node node, int exposedPort) {
        return mappedPorts.computeIfAbsent(node + ":" + exposedPort, key -> {
            try {
                return FreePort.next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    Duration startLimit(Plan<?> plan) {
        return plan.recoveryTimeout.plus(DOWNLOAD_LIMIT);
    }

    private ContainerState state(String member) {
        return docker.inspectContainerCmd(containers.id(member)).exec().getState();
    }

    /** The engine's client has neither timeouts nor checked exceptions. */
    private static void ask(String what, Task.Work request) throws IOException {
        Task.run(what, request).await(Task.LIMIT);
    }

    @Override
    public boolean isRunning(String member) {
        return Boolean.TRUE.equals(state(member).getRunning());
    }

    @Override
    public void kill(String member) throws IOException {
        pauses.remove(member);
        if (isRunning(member)) {
            ask(
                    "the kill of " + member,
                    () -> docker.killContainerCmd(containers.id(member)).exec());
        }
    }

    @Override
    public void terminate(String member) throws IOException {
        pauses.remove(member);
        ask(
                "the stop of " + member,
                () -> docker.stopContainerCmd(containers.id(member))
                        .withTimeout(TERMINATION_TIMEOUT_SECONDS)
                        .exec());
    }

    @Override
    public void restart(String member) throws IOException {
        if (!Thread.currentThread().isInterrupted() && !isRunning(member)) {
            ask("the start of " + member, () -> containers.startAgain(member));
        }
    }

    @Override
    public void stopAtOnce(List<String> targets) throws IOException {
        signal("STOP", targets);
    }

    @Override
    public void continueAtOnce(List<String> targets) throws IOException {
        signal("CONT", targets);
    }

    /** It reaches the first process of each container, which is usually the server. */
    private void signal(String name, List<String> targets) throws IOException {
        for (String member : targets) {
            ask(
                    "a signal to " + member,
                    () -> docker.killContainerCmd(containers.id(member))
                            .withSignal(name)
                            .exec());
        }
    }

    @Override
    void prepareFaultOfLinks() throws IOException {
        for (String member : members()) {
            if (containers.process(member).isEmpty() && isRunning(member)) {
                throw new IOException("the test cannot see the process of " + member
                        + ", as when it runs in a container itself; run it on the machine of the engine");
            }
            if (!containers.usesOnlyIpv4(member)) {
                throw new IOException(member + " must have a network of its own, with IPv4 and without IPv6");
            }
        }
    }

    @Override
    public Suspension suspension(String member) {
        return pauses.computeIfAbsent(member, Pause::new);
    }

    @Override
    public MemberNetwork network() {
        return containers.network();
    }

    /** The stream of a container's output ends with its first stop. */
    private void saveWholeLog(Node node) throws IOException {
        GenericContainer<?> container = created.get(node.name());
        if (container != null && container.getContainerId() != null) {
            Files.writeString(log(node), container.getLogs());
        }
    }

    @Override
    String explainEnd(Node node) throws IOException {
        saveWholeLog(node);
        return super.explainEnd(node);
    }

    @Override
    void discard(Node node) throws IOException {
        try {
            saveWholeLog(node);
        } finally {
            containers.remove(node.name());
        }
    }

    @Override
    void closeNetwork() {
        containers.close();
        network.close();
    }

    @Override
    String host() {
        return DockerClientFactory.instance().dockerHostIpAddress();
    }

    @Override
    int mappedPort(Node node, int exposedPort) {
        GenericContainer<?> container = created.get(node.name());
        if (container != null
                && container.getContainerId() != null
                && !container.getExposedPorts().contains(exposedPort)) {
            throw new IllegalArgumentException(
                    node + " does not expose " + exposedPort + "; add withExposedPorts(...)");
        }
        return reservePort(node, exposedPort);
    }

    @Override
    Map<Node, Map<String, Boolean>> probePorts() {
        return nodes().stream().collect(Collectors.toMap(node -> node, this::probePorts));
    }

    private Map<String, Boolean> probePorts(Node node) {
        GenericContainer<?> container = Objects.requireNonNull(created.get(node.name()));
        Optional<Set<Integer>> listening =
                containers.process(node.name()).map(first -> SocketTable.listeningPorts(first.pid(), "tcp"));
        Map<String, Boolean> states = new TreeMap<>();
        for (int exposed : container.getExposedPorts()) {
            states.put(
                    Integer.toString(exposed),
                    listening.map(ports -> ports.contains(exposed)).orElseGet(() -> accepts(node, exposed)));
        }
        return states;
    }

    /** The engine's own relay accepts each connection, and closes it at once if the container refuses it. */
    private boolean accepts(Node node, int exposedPort) {
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(host(), reservePort(node, exposedPort)), PROBE_TIMEOUT_MS);
            return staysOpen(probe);
        } catch (IOException closed) {
            return false;
        }
    }

    private static boolean staysOpen(Socket probe) throws IOException {
        probe.setSoTimeout(PROBE_TIMEOUT_MS);
        try {
            return probe.getInputStream().read() >= 0;
        } catch (SocketTimeoutException waitsForARequest) {
            return true;
        }
    }

    @Override
    int port(Node node, String name) {
        throw new IllegalArgumentException("the ports of a container have numbers, as in port(5432)");
    }

    @Override
    int peerPort(Node from, Node to, String name) {
        return advertisedPort(to, name);
    }

    @Override
    int advertisedPort(Node node, String name) {
        throw new IllegalArgumentException("containers reach each other directly, at the names of their nodes");
    }

    @Override
    Optional<Object> server(Node node) {
        return Optional.ofNullable(created.get(node.name()));
    }

    private final class Pause implements Suspension {
        private final String member;
        private final Set<Object> faults = new HashSet<>();

        Pause(String member) {
            this.member = member;
        }

        @Override
        public void add(Object fault, Mode mode) throws IOException {
            if (faults.isEmpty()) {
                ask(
                        "the pause of " + member,
                        () -> docker.pauseContainerCmd(containers.id(member)).exec());
            }
            faults.add(fault);
        }

        @Override
        public void remove(Object fault) throws IOException {
            if (faults.remove(fault) && faults.isEmpty()) {
                ask(
                        "the end of the pause of " + member,
                        () -> docker.unpauseContainerCmd(containers.id(member)).exec());
            }
        }

        @Override
        public Verification verifyAdded() {
            ContainerState now = state(member);
            return Verification.of(
                    Boolean.TRUE.equals(now.getPaused()) != faults.isEmpty(), "it is " + now.getStatus());
        }

        @Override
        public Verification verifyRemoved() {
            return verifyAdded();
        }
    }
}
