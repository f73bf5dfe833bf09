package dev.binnacle.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.local.FreePort;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.server.SystemEnvironment;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Three members in this JVM, with their sockets, logs and databases. Requests go to a follower, one at a time. */
final class RealMembers implements AutoCloseable {
    /** Large enough that its copies outweigh what timers allocate, and small enough for one frame of HTTP/2. */
    private static final ByteString VALUE = ByteString.copyFrom(new byte[8_000]);

    private static final int SIZE = 3;
    private static final long TIMEOUT_S = 120;

    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
    private final List<Member<?>> members = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>(); // that of the leader is the last
    private final Semaphore watchResponses = new Semaphore(0);

    void start(Path directory) throws Exception {
        List<String> peerUrls = new ArrayList<>();
        for (int number = 0; number < SIZE; number++) {
            peerUrls.add("http://127.0.0.1:" + FreePort.next());
        }
        List<CompletableFuture<?>> starts = new ArrayList<>();
        for (int number = 0; number < SIZE; number++) {
            starts.add(startMember(number, peerUrls, directory));
        }
        CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).get(TIMEOUT_S, TimeUnit.SECONDS);
        channels.sort(Comparator.comparing(channel ->
                status(channel).getLeader() == status(channel).getHeader().getMemberId()));
        watch();
    }

    private CompletableFuture<?> startMember(int number, List<String> peerUrls, Path directory) throws Exception {
        int port = FreePort.next();
        Map<String, String> flags = new HashMap<>();
        flags.put("name", "m" + number);
        flags.put("data-dir", directory.resolve("m" + number).toString());
        flags.put("listen-client-urls", "http://127.0.0.1:" + port);
        flags.put("advertise-client-urls", "http://127.0.0.1:" + port);
        flags.put("listen-peer-urls", peerUrls.get(number));
        flags.put("initial-advertise-peer-urls", peerUrls.get(number));
        flags.put("initial-cluster", "m0=%s,m1=%s,m2=%s".formatted(peerUrls.toArray()));
        flags.put("unsafe-no-fsync", "true");
        flags.put("heartbeat-interval", "500");
        flags.put("election-timeout", "10000"); // a busy machine must not cause an election
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        CompletableFuture<Boolean> isReady = new CompletableFuture<>();
        members.add(
                StoreApplication.start(config, new SystemEnvironment(config, new SystemClock()), new Member.Listener() {
                    @Override
                    public void onReady() {
                        isReady.complete(true);
                    }
                }));
        channels.add(NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .usePlaintext()
                .directExecutor()
                .build());
        return isReady;
    }

    private void watch() throws InterruptedException {
        WatchGrpc.newStub(channels.get(0))
                .watch(new StreamObserver<>() {
                    @Override
                    public void onNext(WatchResponse response) {
                        watchResponses.release();
                    }

                    @Override
                    public void onError(Throwable failure) {}

                    @Override
                    public void onCompleted() {}
                })
                .onNext(Request.watch());
        awaitWatchResponse();
    }

    private void awaitWatchResponse() throws InterruptedException {
        assertThat(watchResponses.tryAcquire(TIMEOUT_S, TimeUnit.SECONDS))
                .as("the watch answers")
                .isTrue();
    }

    private static StatusResponse status(ManagedChannel channel) {
        return MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
    }

    void send(Request request, int count) throws InterruptedException {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channels.get(0));
        for (int i = 0; i < count; i++) {
            switch (request) {
                case PUT -> keys.put(Request.put(Request.KEY, VALUE));
                case TRANSACTION ->
                    assertThat(keys.txn(Request.transaction(VALUE)).getSucceeded())
                            .isTrue();
                case READ -> assertThat(keys.range(Request.read()).getCount()).isOne();
                case WATCH_EVENT -> {
                    keys.put(Request.put(Request.WATCHED_KEY, VALUE));
                    awaitWatchResponse();
                }
                case RENEWAL -> throw new IllegalArgumentException("a renewal has no value that could be copied");
            }
        }
    }

    /** Returns when every member has passed the writes to its database. */
    void awaitDatabases() {
        for (ManagedChannel channel : channels) {
            KVGrpc.newBlockingStub(channel).range(Request.read());
            MaintenanceGrpc.newBlockingStub(channel).defragment(DefragmentRequest.getDefaultInstance());
        }
    }

    /** The size of all databases before compression. */
    long databaseBytes() {
        return channels.stream()
                .mapToLong(channel -> status(channel).getDbSizeInUse())
                .sum();
    }

    /** Counts what the members' present threads with these names have allocated on the heap. */
    LongSupplier allocatedBytes(String namePattern) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] ids = Thread.getAllStackTraces().keySet().stream()
                .filter(thread ->
                        !earlierThreads.contains(thread) && thread.getName().matches(namePattern))
                .mapToLong(Thread::threadId)
                .toArray();
        return () -> Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum();
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        members.forEach(Member::stopNow);
        members.forEach(member -> member.termination().toCompletableFuture().join());
    }
}
