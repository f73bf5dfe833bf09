package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.system.e2e.LockWaits.LockWait;
import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Poll;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Under load, no thread of the write path waits for a monitor or a lock that Binnacle's code has asked for. */
@Tag("processes")
@Isolated("the recording has all threads of the JVM")
class LockFreeSystemTest {
    private static final Pattern WRITE_PATH = Pattern.compile("(etcd-io|peers)-.*|wal|store");
    private static final int WRITER_COUNT = 24;
    private static final int WARM_UP_WRITE_COUNT = 500;
    private static final int ROUND_COUNT = 8;
    private static final int WRITES_PER_ROUND = 500;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private static Recording recordAllWaits() {
        Recording recording = new Recording();
        recording.enable(LockWaits.MONITOR_EVENT).withThreshold(Duration.ZERO).withStackTrace();
        recording.enable(LockWaits.PARK_EVENT).withThreshold(Duration.ZERO).withStackTrace();
        recording.start();
        return recording;
    }

    private List<LockWait> waitsIn(Recording recording) throws IOException {
        recording.stop();
        Path file = directory.resolve("waits.jfr");
        recording.dump(file);
        return LockWaits.in(file);
    }

    @Test
    void no_thread_of_the_write_path_waits_for_a_lock_of_ours() throws IOException, InterruptedException {
        try (TestCluster cluster =
                new TestCluster(directory, 3, new EmbeddedLauncher()).start("--snapshot-count=1000")) {
            AtomicInteger eventCount = new AtomicInteger();
            cluster.members().forEach(member -> watchLoad(cluster.client(member), eventCount));
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            load.awaitAcks(WARM_UP_WRITE_COUNT);

            List<LockWait> waits;
            try (Recording recording = recordAllWaits()) {
                for (int round = 0; round < ROUND_COUNT; round++) {
                    load.awaitAcks(WRITES_PER_ROUND);
                }
                waits = waitsIn(recording);
            } finally {
                load.stop();
            }

            assertThat(eventCount).hasValueGreaterThan(ROUND_COUNT * WRITES_PER_ROUND);
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .as("the threads have the names that this test expects")
                    .contains("wal", "store")
                    .anyMatch(name -> name.startsWith("etcd-io-"))
                    .anyMatch(name -> name.startsWith("peers-"));
            assertThat(waits)
                    .filteredOn(wait -> WRITE_PATH.matcher(wait.thread()).matches())
                    .noneMatch(LockWait::isOurs);
        }
    }

    private static void watchLoad(EtcdClient client, AtomicInteger eventCount) {
        WatchCreateRequest.Builder all = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(WriteLoad.PREFIX))
                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                .setPrevKv(true);
        WatchGrpc.newStub(client.channel())
                .watch(new StreamObserver<>() {
                    @Override
                    public void onNext(WatchResponse response) {
                        eventCount.addAndGet(response.getEventsCount());
                    }

                    @Override
                    public void onError(Throwable failure) {} // at the end of the cluster

                    @Override
                    public void onCompleted() {}
                })
                .onNext(WatchRequest.newBuilder().setCreateRequest(all).build());
    }

    @Test
    void a_planted_monitor_and_a_planted_lock_are_found() throws IOException, InterruptedException {
        Lock lock = new ReentrantLock();
        Thread atMonitor = new Thread(this::enterMonitor, "at-monitor");
        Thread atLock = new Thread(() -> take(lock), "at-lock");
        try (Recording recording = recordAllWaits()) {
            lock.lock();
            try {
                synchronized (this) {
                    startUntil(atMonitor, Thread.State.BLOCKED);
                    startUntil(atLock, Thread.State.WAITING);
                }
            } finally {
                lock.unlock();
            }
            atMonitor.join();
            atLock.join();

            assertThat(waitsIn(recording))
                    .filteredOn(LockWait::isOurs)
                    .contains(
                            new LockWait("at-monitor", getClass().getName() + ".enterMonitor"),
                            new LockWait("at-lock", getClass().getName() + ".take"));
        }
    }

    @Test
    void a_wait_for_the_jvm_to_link_a_class_is_not_a_wait_for_a_lock_of_ours() throws Exception {
        try (Recording recording = recordAllWaits()) {
            SlowLinking.whileLinking(firstUse -> {
                Thread atLinking = new Thread(firstUse, "at-linking");
                startUntil(atLinking, Thread.State.BLOCKED);
                return atLinking;
            });

            assertThat(waitsIn(recording))
                    .filteredOn(wait -> wait.thread().equals("at-linking"))
                    .isNotEmpty()
                    .noneMatch(LockWait::isOurs);
        }
    }

    private static void startUntil(Thread thread, Thread.State state) {
        thread.start();
        Poll.await(thread.getName() + " to wait", () -> thread.getState() == state ? true : null);
    }

    private synchronized void enterMonitor() {}

    private static void take(Lock lock) {
        lock.lock();
        try {
            Thread.onSpinWait();
        } finally {
            lock.unlock();
        }
    }
}
