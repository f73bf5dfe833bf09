package dev.binnacle.faults.bench;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.cluster.MemberCluster;
import dev.binnacle.cluster.MemberProcess;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.faults.delay.LinkDelay;
import dev.binnacle.faults.delay.SyncDelay;
import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.local.SharedCertificate;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members of one system on this machine. */
final class BenchCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long JOIN_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_INTERVAL_MS = 5;
    private static final long CALL_TIMEOUT_MS = 2_000;
    private static final long STATUS_TIMEOUT_MS = 1_000;
    private static final long QUOTA_BYTES = 64L << 30; // enough for ten million objects
    private static final int REFUSALS_MAX = 3_000; // at least 15 s of attempts
    private static final PutRequest WRITE =
            BenchRequests.put("first", BenchRequests.value(5)).getRequestPut();

    private final BenchSystem system;
    private final Path directory;
    private final Delays delays;
    private final LinkDelay links;
    private final DelayMeter delayMeter;
    private final @Nullable SharedCertificate tls;
    private final MemberCluster<MemberProcess, EtcdClient> cluster;
    private final List<BenchMember> members = new CopyOnWriteArrayList<>();
    private double startMs;

    private BenchCluster(BenchSystem system, @Nullable SharedCertificate tls, Delays delays, Path directory)
            throws IOException {
        this.system = system;
        this.directory = directory;
        this.delays = delays;
        this.links = new LinkDelay(delays.roundTripUs());
        this.delayMeter = new DelayMeter(delays, links, this::pids);
        this.tls = tls;
        SslContext context = tls == null ? null : clientContext(tls);
        this.cluster = new MemberCluster<>(spec -> new EtcdClient(
                EtcdClient.connectionTo(spec.clientAddress(), context).directExecutor()));
    }

    private static SslContext clientContext(SharedCertificate tls) throws IOException {
        return GrpcSslContexts.forClient()
                .keyManager(tls.certificate().toFile(), tls.key().toFile())
                .trustManager(tls.certificate().toFile())
                .build();
    }

    /** Starts the members concurrently and returns when they work as one store. */
    static BenchCluster start(BenchSystem system, int memberCount, boolean usesTls, Delays delays, Path directory)
            throws IOException {
        Files.createDirectories(directory);
        BenchCluster cluster =
                new BenchCluster(system, usesTls ? SharedCertificate.createIn(directory) : null, delays, directory);
        try {
            for (int number = 1; number <= memberCount; number++) {
                cluster.add(system.name().charAt(0) + "" + number);
            }
            if (system.store() != null) {
                system.store().prepare(directory);
            }
            long startedNs = System.nanoTime();
            cluster.startMs = (cluster.startAll() - startedNs) / 1e6;
            cluster.requireWorking();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private int add(String name) throws IOException {
        MemberSpec spec = MemberSpec.onFreePorts(name, directory.resolve(name), tls != null);
        return cluster.add(spec.behindPeerPort(links.before(spec.peerListenPort())));
    }

    /** Returns the time of the first successful write. */
    private long startAll() throws IOException {
        for (int number : cluster.members()) {
            members.add(launch(number));
        }
        return firstWriteNs(members);
    }

    /** Starts the process without waiting until it serves requests. */
    private BenchMember launch(int number, String... flags) throws IOException {
        cluster.disconnect(number);
        MemberProcess started = cluster.start(number, (spec, specs) -> {
            Path log = directory.resolve(spec.name() + ".log");
            List<String> command = SyncDelay.around(commandOf(spec, specs, flags), delays.syncUs());
            return new MemberProcess(
                    system.store() == null
                            ? ManagedProcess.start(command, Map.of(), log)
                            : ManagedProcess.startGroup(command, Map.of(), log),
                    log);
        });
        return new BenchMember(number, cluster.spec(number), started.process(), cluster.client(number));
    }

    private List<String> commandOf(MemberSpec spec, List<MemberSpec> specs, String... flags) throws IOException {
        StoreFile store = system.store();
        if (store != null) {
            return store.prepareStart(spec, specs, "new", directory, List.of());
        }
        List<String> command = new ArrayList<>(system.command());
        command.addAll(spec.flags(specs));
        command.add("--quota-backend-bytes=" + QUOTA_BYTES);
        command.addAll(tls == null ? List.of() : tls.memberFlags());
        command.addAll(List.of(flags));
        return command;
    }

    /** Null if the members use no TLS. */
    @Nullable
    SharedCertificate tls() {
        return tls;
    }

    DelayMeter delayMeter() {
        return delayMeter;
    }

    /** Waits until every member serves, and then runs the {@link ReplicationCheck}. */
    void requireWorking() throws IOException {
        cluster.awaitReady(cluster.members(), TIMEOUT);
        ReplicationCheck.run(
                system.name(), members.stream().map(BenchMember::channel).toList(), system.hasWholeApi());
    }

    BenchSystem system() {
        return system;
    }

    /** Has the data dirs and the logs, and is deleted with the cluster. */
    Path directory() {
        return directory;
    }

    /** From the start of the processes to the first successful write. */
    double startMs() {
        return startMs;
    }

    List<BenchMember> members() {
        return List.copyOf(members);
    }

    /** The size of all files of the members. */
    long diskBytes() {
        return sizeBytes(directory.toFile());
    }

    /** Files that vanish meanwhile count as empty. */
    private static long sizeBytes(File file) {
        File[] entries = file.listFiles();
        return entries == null
                ? file.length()
                : Stream.of(entries).mapToLong(BenchCluster::sizeBytes).sum();
    }

    /** Adds a learner to a cluster of one member, and writes until the learner has caught up. */
    void addLearnerWhileWriting() throws IOException {
        BenchMember leader = leader();
        int number = add("learner");
        var _ = ClusterGrpc.newBlockingStub(leader.channel())
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(cluster.spec(number).peerUrl())
                        .setIsLearner(true)
                        .build());
        BenchMember learner = launch(number, "--initial-cluster-state=existing");
        members.add(learner);
        long endNs = System.nanoTime() + JOIN_TIMEOUT_NS;
        while (System.nanoTime() < endNs) {
            cluster.requireRunning(List.of(number));
            long revision = leader.keyValueStub().put(WRITE).getHeader().getRevision();
            pause();
            if (cluster.status(number, STATUS_TIMEOUT_MS)
                    .filter(status -> status.getHeader().getRevision() >= revision)
                    .isPresent()) {
                return;
            }
        }
        throw new IOException("the learner of " + system.name() + " did not catch up; see " + directory);
    }

    List<Long> pids() {
        return members.stream().flatMap(BenchMember::pids).toList();
    }

    /** Ends all members with {@code end}, starts them again, and returns after the first successful write. */
    void restart(Consumer<BenchMember> end) throws IOException {
        members.forEach(end);
        members.forEach(BenchMember::kill); // a command may have left further processes
        members.clear();
        startAll();
    }

    /** Stops one member gracefully and starts it again. {@link #members} has the new one once it has served a write. */
    void restartOne(int position) throws IOException {
        BenchMember old = members.get(position);
        old.terminate();
        old.kill(); // a command may have left further processes
        BenchMember started = launch(old.number());
        try {
            firstWriteNs(List.of(started));
        } finally {
            members.set(position, started);
        }
    }

    /** Waits for a leader and returns it. Another store may have none, and then its first member gets the load. */
    BenchMember leader() throws IOException {
        return members.get(
                system.store() == null
                        ? cluster.awaitLeader(cluster::running, TIMEOUT)
                        : cluster.status(STATUS_TIMEOUT_MS).leader().orElse(0));
    }

    /** Waits for a leader, and returns a member that says that another one leads. */
    BenchMember follower() throws IOException {
        BenchMember leader = leader();
        return members.stream()
                .filter(member -> member.number() != leader.number())
                .filter(member -> cluster.status(member.number(), STATUS_TIMEOUT_MS)
                        .filter(status -> status.getLeader() != 0
                                && status.getLeader() != status.getHeader().getMemberId())
                        .isPresent())
                .findFirst()
                .orElseThrow(() -> new IOException("no member of " + system.name() + " says that it is a follower"));
    }

    enum LeaderFault {
        KILLED,
        SILENT
    }

    /** Returns the milliseconds from the fault until another member completes a write. */
    double failoverMs(LeaderFault fault) throws IOException {
        BenchMember leader = leader();
        List<BenchMember> others = members.stream()
                .filter(member -> member.number() != leader.number())
                .toList();
        cluster.status(STATUS_TIMEOUT_MS); // connects now, so that the time to connect is not measured
        long failedNs = System.nanoTime();
        switch (fault) {
            case KILLED -> leader.kill();
            case SILENT -> leader.freeze();
        }
        return (firstWriteNs(others) - failedNs) / 1e6;
    }

    /**
     * Sends a write to each member in turn, without waiting for the previous response, and returns the time of the
     * first one.
     */
    private long firstWriteNs(Collection<BenchMember> targets) throws IOException {
        CompletableFuture<Long> firstResponseNs = new CompletableFuture<>();
        AtomicInteger refusalCount = new AtomicInteger();
        Consumer<Throwable> onFailure = failure -> {
            if (!RequestCoverage.isOutage(String.valueOf(failure.getMessage()))
                    && refusalCount.incrementAndGet() > REFUSALS_MAX) {
                firstResponseNs.completeExceptionally(failure);
            }
        };
        long endNs = System.nanoTime() + TIMEOUT.toNanos();
        for (BenchMember member : targets) {
            // Failing gRPC calls would take a core from the members that start.
            while (!member.isListening() && member.process().isAlive() && System.nanoTime() < endNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_INTERVAL_MS));
            }
        }
        while (System.nanoTime() < endNs) {
            for (BenchMember member : targets) {
                cluster.requireRunning(List.of(member.number()));
                startWrite(member, () -> firstResponseNs.complete(System.nanoTime()), onFailure);
                try {
                    return firstResponseNs.get(RETRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    // The next member is tried as well.
                } catch (ExecutionException e) {
                    throw new IOException(system.name() + " refuses all writes: " + e.getMessage(), e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException("interrupted", e);
                }
            }
        }
        throw new IOException(system.name() + " did not complete a write; see " + directory);
    }

    private void startWrite(BenchMember member, Runnable onResponse, Consumer<Throwable> onFailure) {
        member.client().resetConnectBackoff(); // a member that was not reachable is dialled at once
        KVGrpc.KVStub keys = KVGrpc.newStub(member.channel()).withDeadlineAfter(CALL_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        if (system.hasWholeApi()) {
            keys.put(WRITE, ClientLoad.observer(response -> onResponse.run(), onFailure));
        } else {
            keys.txn(
                    BenchRequests.swap("/registry/bench/" + System.nanoTime(), 0, WRITE.getValue()),
                    ClientLoad.observer(response -> onResponse.run(), onFailure));
        }
    }

    /** Compacts all history, and waits until every member has removed it. A request waits only for its own member. */
    void compact() {
        for (BenchMember member : members) {
            // The write makes sure that this revision is not compacted yet.
            long revision = member.keyValueStub().put(WRITE).getHeader().getRevision();
            member.keyValueStub()
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build());
        }
    }

    private static void pause() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(50);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Kills the members and deletes their data. */
    @Override
    public void close() throws IOException {
        cluster.close();
        links.close();
        Directories.delete(directory);
    }
}
