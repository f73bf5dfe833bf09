package dev.binnacle.faults.cluster;

import dev.binnacle.etcd.api.StatusRequest;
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
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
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
    private final List<String> members = new CopyOnWriteArrayList<>(); // those that should run
    private final Map<String, ManagedProcess> processes = new ConcurrentHashMap<>();
    private final Map<String, MemberClient> clients = new ConcurrentHashMap<>();
    private final Map<ManagedProcess, ProcessSuspension> suspensions = new HashMap<>();
    private final Map<String, UnaryOperator<SystemUnderTest>> changes = new HashMap<>(); // by member
    private final Set<String> restartedAfterOwnExit = new TreeSet<>();
    private @Nullable MemberBuilds builds;
    private @Nullable RecordedClient admin;
    private int lastMemberNumber;

    /** Creates a cluster without members. */
    public CampaignCluster(
            SystemUnderTest system, ClusterBackend backend, CampaignClusterConfig config, Path directory) {
        this.system = system;
        this.backend = backend;
        this.config = config;
        this.directory = directory;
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
            members.add(newMember());
        }
        for (String member : members) {
            launch(member, "new");
        }
    }

    private String newMember() throws IOException {
        lastMemberNumber++;
        String member = "n" + lastMemberNumber;
        backend.prepareMember(member);
        createVolume(member, directory, config.hasDisks());
        return member;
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
        SystemUnderTest memberSystem = changes.getOrDefault(member, UnaryOperator.identity())
                .apply(builds == null ? system : builds.systemOf(member, system));
        List<MemberSpec> specs = members.stream().map(this::specOf).toList();
        StoreFile store = system.store();
        List<String> command = new ArrayList<>();
        if (store == null) {
            command.addAll(memberSystem.command());
            command.addAll(specOf(member).flags(specs));
            command.addAll(List.of("--initial-cluster-state=" + state, "--snapshot-count=" + config.snapshotCount()));
            command.addAll(memberSystem.extraFlags());
        } else {
            command.addAll(store.prepareStart(specOf(member), specs, state, directory, memberSystem.extraFlags()));
        }
        Path memberDirectory = volume(member).directory();
        Map<String, String> environment = new HashMap<>(environment(member));
        environment.putAll(StartedProcesses.environment(directory));
        ManagedProcess process = backend.launch(
                new MemberLaunch(member, command, environment, memberDirectory, log(member), store != null));
        processes.put(member, process);
        StartedProcesses.note(directory, process.pid());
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
        return List.copyOf(members);
    }

    /** All members, including the removed ones. */
    public List<String> allNamesEver() {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= lastMemberNumber; i++) {
            names.add("n" + i);
        }
        return names;
    }

    @Override
    public boolean isRunning(String member) {
        ManagedProcess process = processes.get(member);
        return process != null && process.isAlive();
    }

    public ManagedProcess process(String member) {
        return Objects.requireNonNull(processes.get(member), member);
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
        return clients.computeIfAbsent(member, each -> new MemberClient(backend.clientEndpoint(each)));
    }

    /** Returns the status of the member, or {@code null} if it does not respond within 500 ms. */
    public @Nullable StatusResponse status(String member) {
        try {
            return client(member).maintenanceStub(STATUS_TIMEOUT_MS).status(StatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            if (AuthClient.asksForLogin(String.valueOf(e.getMessage()))) {
                new AuthClient(client(member)).tryToLogInAsRoot(); // a workload has enabled authentication
            }
            client(member).resetConnectBackoff();
            return null;
        }
    }

    /** The member that reports itself as leader in the highest term. */
    public Optional<String> leader() {
        String leader = null;
        long term = -1;
        for (String member : members) {
            StatusResponse status = isRunning(member) ? status(member) : null;
            if (status != null
                    && status.getLeader() == status.getHeader().getMemberId()
                    && status.getRaftTerm() > term) {
                leader = member;
                term = status.getRaftTerm();
            }
        }
        return Optional.ofNullable(leader);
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
            boolean hasFirstMembers = lastMemberNumber == config.memberCount() && members.size() == lastMemberNumber;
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
            command.addAll(specOf(member)
                    .identityFlags(members.stream().map(this::specOf).toList()));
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
        return newMember();
    }

    /** Starts a member that has been added to the cluster. */
    public void startAddedMember(String member) throws IOException {
        members.add(member);
        launch(member, "existing");
    }

    /** Stops a member that has been removed from the cluster. */
    public void stopRemovedMember(String member) {
        members.remove(member);
        terminate(member);
    }

    @Override
    public void close() throws IOException {
        clients.values().forEach(MemberClient::close);
        for (ManagedProcess process : processes.values()) {
            process.kill();
        }
        closeVolumes();
        backend.close();
    }
}
