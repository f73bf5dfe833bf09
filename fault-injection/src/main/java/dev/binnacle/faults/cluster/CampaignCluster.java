package dev.binnacle.faults.cluster;

import dev.binnacle.cluster.ClusterStatus;
import dev.binnacle.cluster.MemberCluster;
import dev.binnacle.cluster.MemberProcess;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.faults.client.AuthClient;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.harness.cluster.ProcessSuspension;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.host.StartedProcesses;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster by name. One thread injects and heals faults; members, endpoints and clients may be read by
 * any thread.
 */
public final class CampaignCluster extends Cluster implements AutoCloseable {
    private static final long TERMINATION_TIMEOUT_MS = 5_000;
    private static final long STATUS_TIMEOUT_MS = 500;

    private final SystemUnderTest system;
    private final ClusterBackend backend;
    private final CampaignClusterConfig config;
    private final Path directory;
    private final MemberCluster<MemberProcess, MemberClient> cluster;
    private final Map<ManagedProcess, ProcessSuspension> suspensions = new HashMap<>();
    private final Map<String, UnaryOperator<SystemUnderTest>> changes = new HashMap<>(); // by member
    private final Set<String> restartedAfterOwnExit = new TreeSet<>();
    private @Nullable MemberBuilds builds;
    private @Nullable RecordedClient admin;

    /** Creates a cluster without members. */
    public CampaignCluster(
            SystemUnderTest system, ClusterBackend backend, CampaignClusterConfig config, Path directory) {
        this.system = system;
        this.backend = backend;
        this.config = config;
        this.directory = directory;
        this.cluster = new MemberCluster<>(spec -> new MemberClient(backend.clientEndpoint(spec.name())));
        cluster.useRootPassword(AuthClient.ROOT); // a workload may enable authentication
    }

    /** Lets the members begin with another build than that of the system. Comes before {@link #start}. */
    public void beginWith(SystemUnderTest previous) {
        builds = new MemberBuilds(previous);
    }

    /** Empty if all members run the same build. */
    public Optional<MemberBuilds> builds() {
        return Optional.ofNullable(builds);
    }

    /** Starts all initial members without waiting for them. */
    public void start() throws IOException {
        Files.createDirectories(config.logs());
        if (system.store() != null) {
            system.store().prepare(directory);
        }
        for (int i = 0; i < config.memberCount(); i++) {
            cluster.markAdded(numberOf(prepareMember()));
        }
        for (String member : members()) {
            launch(member, "new");
        }
    }

    /** Waits until each member has answered a linearizable read. */
    public void awaitReady(Duration timeout) throws IOException {
        cluster.awaitReady(cluster.members(), timeout);
    }

    /** The name of a member of {@link #status()}. */
    public static String nameOf(int number) {
        return "n" + (number + 1);
    }

    /** Is -1 for a name that no member has had. */
    private int numberOf(String member) {
        return allNamesEver().indexOf(member);
    }

    private MemberSpec specOf(String member) {
        return new MemberSpec(
                member,
                volume(member).dataDirectory(),
                backend.clientEndpoint(member).url(),
                backend.peerEndpoint(member).url(),
                backend.peerListenEndpoint(member).url());
    }

    private void launch(String member, String state) throws IOException {
        MemberProcess started = cluster.start(
                numberOf(member),
                (spec, specs) -> new MemberProcess(backend.launch(launchOf(spec, specs, state)), log(member)));
        StartedProcesses.note(directory, started.process().pid());
    }

    private MemberLaunch launchOf(MemberSpec spec, List<MemberSpec> specs, String state) throws IOException {
        String member = spec.name();
        SystemUnderTest memberSystem = changes.getOrDefault(member, UnaryOperator.identity())
                .apply(builds == null ? system : builds.systemOf(member, system));
        StoreFile store = system.store();
        List<String> command = new ArrayList<>();
        if (store == null) {
            command.addAll(memberSystem.command());
            command.addAll(spec.flags(specs));
            command.addAll(List.of("--initial-cluster-state=" + state, "--snapshot-count=" + config.snapshotCount()));
            command.addAll(memberSystem.extraFlags());
        } else {
            command.addAll(store.prepareStart(spec, specs, state, directory, memberSystem.extraFlags()));
        }
        Path memberDirectory = volume(member).directory();
        Map<String, String> environment = new HashMap<>(environment(member));
        environment.putAll(StartedProcesses.environment(directory));
        return new MemberLaunch(member, command, environment, memberDirectory, log(member), store != null);
    }

    private Map<String, String> environment(String member) throws IOException {
        if (!config.hasClocks()) {
            return Map.of();
        }
        Path clock = clockFile(member);
        if (!Files.exists(clock)) {
            Files.createDirectories(clock.getParent());
            setClock(member, "+0");
        }
        return HostCapabilities.fakeTimeEnvironment(
                HostCapabilities.fakeTimeLibrary().orElseThrow(), clock);
    }

    private Path clockFile(String member) {
        return directory.resolve("clocks").resolve(member);
    }

    /** Sets the clock of a member that has been started, in the format of libfaketime: {@code +60}, {@code -0.5}. */
    public void setClock(String member, String offset) throws IOException {
        // The member may read the file at any time.
        Path next = Files.writeString(clockFile(member + ".next"), offset, StandardCharsets.UTF_8);
        Files.move(next, clockFile(member), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The last value of {@link #setClock}. */
    public String clock(String member) throws IOException {
        return Files.readString(clockFile(member));
    }

    public SystemUnderTest system() {
        return system;
    }

    public Path directory() {
        return directory;
    }

    public ClusterBackend backend() {
        return backend;
    }

    @Override
    public List<String> members() {
        return cluster.members().stream().map(CampaignCluster::nameOf).toList();
    }

    /** All members, including the removed ones. */
    public List<String> allNamesEver() {
        return IntStream.range(0, cluster.size())
                .mapToObj(CampaignCluster::nameOf)
                .toList();
    }

    @Override
    public boolean isRunning(String member) {
        return cluster.isRunning(numberOf(member));
    }

    public ManagedProcess process(String member) {
        return cluster.server(numberOf(member)).process();
    }

    @Override
    public String describeRunning(String member) {
        return "process " + process(member).pid();
    }

    @Override
    public MemberNetwork network() {
        return backend.network();
    }

    /** Sets the client for the requests of faults that must appear in the history, such as compactions. */
    public void recordFaultRequestsWith(RecordedClient client) {
        admin = client;
    }

    public RecordedClient admin() {
        return Objects.requireNonNull(admin, "no history is being recorded");
    }

    public Path log(String member) {
        return config.logs().resolve(member + ".log");
    }

    /** A client for administrative requests; recorded requests have connections of their own. */
    public MemberClient client(String member) {
        return cluster.client(numberOf(member));
    }

    /** Returns the status of the member, or {@code null} if it does not respond within 500 ms. */
    public @Nullable StatusResponse status(String member) {
        return cluster.status(numberOf(member), STATUS_TIMEOUT_MS).orElse(null);
    }

    /** What the running members answer within 500 ms each. */
    public ClusterStatus status() {
        return cluster.status(STATUS_TIMEOUT_MS);
    }

    public Optional<String> leader() {
        return status().leader().map(CampaignCluster::nameOf);
    }

    @Override
    public void kill(String member) {
        process(member).kill();
        backend.memberStopped(member);
    }

    @Override
    public void terminate(String member) {
        process(member).terminate(TERMINATION_TIMEOUT_MS);
        backend.memberStopped(member);
    }

    @Override
    public void restart(String member) throws IOException {
        restart(member, false);
    }

    /**
     * Starts the member again with its data dir.
     *
     * @param keepsFlags whether it gets the flags of its first start, if the cluster still has its first members
     */
    public void restart(String member, boolean keepsFlags) throws IOException {
        if (!isRunning(member)) {
            if (process(member).hasEndedByItself()) {
                restartedAfterOwnExit.add(member);
                process(member).kill(); // its children may still hold its ports
            }
            boolean hasFirstMembers =
                    cluster.size() == config.memberCount() && members().size() == cluster.size();
            launch(member, keepsFlags && hasFirstMembers ? "new" : "existing");
        }
    }

    /**
     * Kills the member, deletes its data dir, and starts it with the flags of a new cluster of the current members.
     *
     * @param restoreCommand creates the new data dir; if it is empty, the member starts without data
     */
    public void startAnew(String member, List<String> restoreCommand) throws IOException {
        kill(member);
        volume(member).freeSpace();
        Directories.delete(volume(member).dataDirectory());
        if (!restoreCommand.isEmpty()) {
            List<String> command = new ArrayList<>(restoreCommand);
            command.addAll(specOf(member).identityFlags(cluster.specs()));
            Shell.runLong(command);
        }
        launch(member, "new");
    }

    /** Changes the command or the flags of one member from its next start on. */
    public void reconfigure(String member, UnaryOperator<SystemUnderTest> change) {
        changes.merge(member, change, (earlier, later) -> original -> later.apply(earlier.apply(original)));
    }

    /** Whether a process of this member has ever ended without a signal from the harness. */
    public boolean hasEndedByItself(String member) {
        return restartedAfterOwnExit.contains(member) || process(member).hasEndedByItself();
    }

    @Override
    public void stopAtOnce(List<String> targets) throws IOException {
        ManagedProcess.signal("STOP", targets.stream().map(this::process).toList());
    }

    @Override
    public void continueAtOnce(List<String> targets) throws IOException {
        ManagedProcess.signal("CONT", targets.stream().map(this::process).toList());
    }

    @Override
    public ProcessSuspension suspension(String member) {
        return suspensions.computeIfAbsent(process(member), ProcessSuspension::new);
    }

    /** The state of the process as one letter, see proc(5). */
    public char state(String member) {
        return process(member).state();
    }

    /**
     * Allocates a name and an address for a new member. The caller adds it to the cluster before {@link
     * #startAddedMember}.
     */
    public String prepareMember() throws IOException {
        String member = nameOf(cluster.size());
        backend.prepareMember(member);
        createVolume(member, directory, config.hasDisks());
        cluster.prepare(specOf(member));
        return member;
    }

    /** Starts a member that has been added to the cluster. */
    public void startAddedMember(String member) throws IOException {
        cluster.markAdded(numberOf(member));
        launch(member, "existing");
    }

    /** Stops a member that has been removed from the cluster. */
    public void stopRemovedMember(String member) {
        cluster.markRemoved(numberOf(member));
        terminate(member);
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        closeVolumes();
        backend.close();
    }
}
