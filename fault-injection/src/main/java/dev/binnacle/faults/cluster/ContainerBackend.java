package dev.binnacle.faults.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network.Ipam;
import dev.binnacle.harness.cluster.Containers;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * Runs members in containers, each with its own address in a network of its own. The processes are visible on this
 * machine, so signals, networks and disks are manipulated from outside, as for other processes.
 */
public final class ContainerBackend implements AddressPerMemberBackend {
    private static final String LABEL = "binnacle.slot";
    private static final int FIRST_SUBNET = 64;
    private static final int CLEAN_ATTEMPTS_MAX = 10;
    private static final long CLEAN_RETRY_NS = 500_000_000L;

    private final ClusterReservation reservation;
    private final SystemUnderTest system;
    private final DockerClient docker = DockerClientFactory.lazyClient();
    private final List<String> members = new ArrayList<>();
    private final Containers containers = new Containers();
    private final String image;
    private final Network bridge;

    public ContainerBackend(ClusterReservation reservation, SystemUnderTest system) throws IOException {
        this.reservation = reservation;
        this.system = system;
        removeLeftovers(reservation);
        reservation.setBackendCleaner(ContainerBackend::removeLeftovers);
        this.image = RuntimeImage.ensureBuilt(docker);
        this.bridge = Network.builder()
                .driver("bridge")
                .createNetworkCmdModifier(command -> command.withName(networkName(reservation))
                        .withLabels(label())
                        .withIpam(new Ipam()
                                .withConfig(new Ipam.Config()
                                        .withSubnet(addressPrefix() + "0/24")
                                        .withGateway(addressPrefix() + "1"))))
                .build();
        bridge.getId(); // creates the network
    }

    /** Returns the reason why containers cannot be used, or an empty string. */
    public static String unavailableReason() {
        Optional<String> missing = HostCapabilities.containerNetworkUnavailableReason();
        if (missing.isPresent()) {
            return missing.get();
        }
        if (!Files.isExecutable(Path.of(System.getProperty("java.home"), "bin", "jlink"))) {
            return "the image is built with jlink, which " + System.getProperty("java.home") + " does not have";
        }
        return DockerClientFactory.instance().isDockerAvailable() ? "" : "the Docker engine does not respond";
    }

    private Map<String, String> label() {
        return Map.of(LABEL, Integer.toString(reservation.number()));
    }

    /** Removes what a crashed campaign left under this reservation. Returns the names of the removed items. */
    public static List<String> removeLeftovers(ClusterReservation reservation) throws IOException {
        DockerClient docker = DockerClientFactory.lazyClient();
        List<String> removed = new ArrayList<>();
        for (int tries = 1; ; tries++) {
            removeContainers(docker, reservation, removed);
            try {
                removeNetwork(docker, reservation, removed);
                return removed;
            } catch (DockerException e) {
                // A container may just be starting after a sudden end; the next attempt finds it.
                if (tries == CLEAN_ATTEMPTS_MAX) {
                    throw new IOException(networkName(reservation) + " cannot be removed: " + e.getMessage(), e);
                }
                LockSupport.parkNanos(CLEAN_RETRY_NS);
            }
        }
    }

    private static void removeContainers(DockerClient docker, ClusterReservation reservation, List<String> removed) {
        Map<String, String> label = Map.of(LABEL, Integer.toString(reservation.number()));
        for (Container leftover : docker.listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(label)
                .exec()) {
            if (tryRemove(docker, leftover.getId())) {
                removed.add("container " + leftover.getId());
            }
        }
    }

    private static void removeNetwork(DockerClient docker, ClusterReservation reservation, List<String> removed) {
        for (var leftover : docker.listNetworksCmd()
                .withNameFilter(networkName(reservation))
                .exec()) {
            if (leftover.getName().equals(networkName(reservation))) {
                docker.removeNetworkCmd(leftover.getId()).exec();
                removed.add("network " + leftover.getName());
            }
        }
    }

    /** Returns false if the engine is already removing the container, for example after its process was killed. */
    private static boolean tryRemove(DockerClient docker, String container) {
        try {
            docker.removeContainerCmd(container).withForce(true).exec();
            return true;
        } catch (NotFoundException | ConflictException e) {
            return false;
        }
    }

    private static String networkName(ClusterReservation reservation) {
        return "binnacle-slot-" + reservation.number();
    }

    private String addressPrefix() {
        // RFC 2544 reserves this range for tests, so neither Docker nor a cloud assigns addresses from it.
        return "198.19." + (FIRST_SUBNET + reservation.number()) + ".";
    }

    @Override
    public String address(String member) {
        return addressPrefix() + (11 + members.indexOf(member));
    }

    @Override
    public void prepareMember(String member) {
        members.add(member);
    }

    @Override
    public ManagedProcess launch(MemberLaunch memberLaunch) throws IOException {
        containers.start(memberLaunch.member(), container(memberLaunch), memberLaunch.log());
        return new ManagedProcess(containers
                .process(memberLaunch.member())
                .orElseThrow(() ->
                        new IOException(memberLaunch.member() + " ended during its start; see " + memberLaunch.log())));
    }

    private GenericContainer<?> container(MemberLaunch memberLaunch) throws IOException {
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image))
                .withImagePullPolicy(name -> false)
                .withCommand(memberLaunch.command().toArray(String[]::new))
                .withEnv(memberLaunch.environment())
                .withNetwork(bridge)
                .withLabels(label())
                .withFileSystemBind(
                        memberLaunch.home().toString(), memberLaunch.home().toString(), BindMode.READ_WRITE)
                .withCreateContainerCmdModifier(command ->
                        command.withIpv4Address(address(memberLaunch.member())).withHostName(memberLaunch.member()))
                .waitingFor(new NoWaitStrategy());
        for (Path file : system.files()) {
            container.withFileSystemBind(file.toString(), file.toString(), BindMode.READ_ONLY);
        }
        if (!memberLaunch.environment().isEmpty()) {
            Path library = HostCapabilities.fakeTimeLibrary().orElseThrow();
            Path clocks = reservation.directory().resolve("clocks");
            container.withFileSystemBind(library.toString(), library.toString(), BindMode.READ_ONLY);
            container.withFileSystemBind(clocks.toString(), clocks.toString(), BindMode.READ_ONLY);
        }
        return container;
    }

    @Override
    public void memberStopped(String member) {
        containers.remove(member);
    }

    @Override
    public MemberNetwork network() {
        return containers.network();
    }

    @Override
    public void close() {
        containers.close();
        bridge.close();
    }

    /** Readiness is checked through etcd's API. */
    private static final class NoWaitStrategy extends AbstractWaitStrategy {
        @Override
        protected void waitUntilReady() {}
    }
}
