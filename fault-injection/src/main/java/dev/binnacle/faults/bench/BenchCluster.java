package dev.binnacle.faults.bench;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.faults.delay.LinkDelay;
import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.local.Directories;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.SharedCertificate;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
    private static final long TIMEOUT_NS = 300_000_000_000L;
    private static final long JOIN_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_INTERVAL_MS = 5;
    private static final long CALL_TIMEOUT_MS = 2_000;
    private static final int REFUSALS_MAX = 3_000; // at least 15 s of attempts
    private static final PutRequest WRITE =
            BenchRequests.put("first", BenchRequests.value(5)).getRequestPut();

    private final BenchSystem system;
    private final Path directory;
    private final Delays delays;
    private final LinkDelay links;
    private final DelayMeter delayMeter;
    private final List<BenchMember> members = new CopyOnWriteArrayList<>();
    private double startMs;

    private BenchCluster(BenchSystem system, Delays delays, Path directory) {
        this.system = system;
        this.directory = directory;
        this.delays = delays;
        this.links = new LinkDelay(delays.roundTripUs());
        this.delayMeter = new DelayMeter(delays, links, this::pids);
    }

    /** Starts the members concurrently and returns when they work as one store. */
    static BenchCluster start(BenchSystem system, int memberCount, boolean usesTls, Delays delays, Path directory)
            throws IOException {
        Files.createDirectories(directory);
        BenchCluster cluster = new BenchCluster(system, delays, directory);
        try {
            List<BenchMember.MemberAddress> addresses =
                    cluster.addresses(memberCount, usesTls ? SharedCertificate.createIn(directory) : null);
            if (system.store() != null) {
                system.store().prepare(directory);
            }
            long startedNs = System.nanoTime();
            for (BenchMember.MemberAddress address : addresses) {
                cluster.members.add(BenchMember.start(system, address, addresses, directory, delays));
            }
            cluster.startMs = (cluster.firstWriteNs(cluster.members) - startedNs) / 1e6;
            cluster.requireWorking();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private List<BenchMember.MemberAddress> addresses(int memberCount, @Nullable SharedCertificate tls)
            throws IOException {
        List<BenchMember.MemberAddress> addresses = new ArrayList<>();
        for (int number = 1; number <= memberCount; number++) {
            addresses.add(newAddress(system.name().charAt(0) + "" + number, tls));
        }
        return addresses;
    }

    private BenchMember.MemberAddress newAddress(String name, @Nullable SharedCertificate tls) throws IOException {
        int peerListenPort = FreePort.next();
        return new BenchMember.MemberAddress(name, FreePort.next(), links.before(peerListenPort), peerListenPort, tls);
    }

    DelayMeter delayMeter() {
        return delayMeter;
    }

    /** Waits until every member serves, and then runs the {@link ReplicationCheck}. */
    void requireWorking() throws IOException {
        for (BenchMember member : members) {
            firstWriteNs(List.of(member));
        }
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
        var address = newAddress("learner", leader.address().tls());
        var _ = ClusterGrpc.newBlockingStub(leader.channel())
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(address.peerUrl())
                        .setIsLearner(true)
                        .build());
        BenchMember learner = BenchMember.start(
                system,
                address,
                List.of(leader.address(), address),
                directory,
                delays,
                "--initial-cluster-state=existing");
        members.add(learner);
        long endNs = System.nanoTime() + JOIN_TIMEOUT_NS;
        while (System.nanoTime() < endNs) {
            requireAlive(learner);
            long revision = leader.keyValueStub().put(WRITE).getHeader().getRevision();
            pause();
            learner.channel().resetConnectBackoff();
            if (learner.status()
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
        List<BenchMember.MemberAddress> addresses =
                members.stream().map(BenchMember::address).toList();
        members.forEach(end);
        members.forEach(BenchMember::close);
        members.clear();
        for (BenchMember.MemberAddress address : addresses) {
            members.add(BenchMember.start(system, address, addresses, directory, delays));
        }
        firstWriteNs(members);
    }

    /** Stops one member gracefully and starts it again. {@link #members} has the new one once it has served a write. */
    void restartOne(int position) throws IOException {
        BenchMember old = members.get(position);
        old.terminate();
        old.close();
        BenchMember started = BenchMember.start(
                system,
                old.address(),
                members.stream().map(BenchMember::address).toList(),
                directory,
                delays);
        try {
            firstWriteNs(List.of(started));
        } finally {
            members.set(position, started);
        }
    }

    /** Waits for a leader and returns it. Another store may have none, and then its first member gets the load. */
    BenchMember leader() throws IOException {
        long endNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() < endNs) {
            for (BenchMember member : members) {
                Optional<StatusResponse> status = member.isAlive() ? member.status() : Optional.empty();
                if (status.isPresent()
                        && status.get().getLeader() == status.get().getHeader().getMemberId()) {
                    return member;
                }
            }
            if (system.store() != null) {
                return members.get(0);
            }
            pause();
        }
        throw new IOException("no member of " + system.name() + " became leader; see " + directory);
    }

    /** Waits for a leader, and returns a member that says that another one leads. */
    BenchMember follower() throws IOException {
        BenchMember leader = leader();
        return members.stream()
                .filter(member -> member != leader)
                .filter(member -> member.status()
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
        List<BenchMember> others =
                members.stream().filter(member -> member != leader).toList();
        others.forEach(BenchMember::status); // connects now, so that the time to connect is not measured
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
        long endNs = System.nanoTime() + TIMEOUT_NS;
        for (BenchMember member : targets) {
            // Failing gRPC calls would take a core from the members that start.
            while (!member.isListening() && member.isAlive() && System.nanoTime() < endNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_INTERVAL_MS));
            }
        }
        while (System.nanoTime() < endNs) {
            for (BenchMember member : targets) {
                requireAlive(member);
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
        KVGrpc.KVStub keys = member.asyncKeyValueStub(CALL_TIMEOUT_MS);
        if (system.hasWholeApi()) {
            keys.put(WRITE, ClientLoad.observer(response -> onResponse.run(), onFailure));
        } else {
            keys.txn(
                    BenchRequests.swap("/registry/bench/" + System.nanoTime(), 0, WRITE.getValue()),
                    ClientLoad.observer(response -> onResponse.run(), onFailure));
        }
    }

    private void requireAlive(BenchMember member) throws IOException {
        if (!member.isAlive()) {
            throw new IOException(system.name() + " " + member.address().name() + " ended; end of its log:\n"
                    + ManagedProcess.endOfLog(directory.resolve(member.address().name() + ".log")));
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
        members.forEach(BenchMember::close);
        links.close();
        Directories.delete(directory);
    }
}
