package dev.binnacle.peers;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import io.aeron.samples.cluster.ClusterConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Aeron Cluster with the buffers of its makers' tests of throughput, and with syncs, which are off by default. Its
 * threads poll, so the driver and the archive each have one shared thread, which is Aeron's mode for a machine with few
 * cores. A message is the number of its request, followed by the entry.
 */
public final class Aeron implements Contender {
    private static final int FIRST_PORT = 27700;
    private static final int PORT_COUNT = 300;
    private static final int WINDOW_BYTES = 2 << 20;
    private static final int MTU_BYTES = 8 << 10;
    private static final int SYNC_DATA = 1;
    private static final List<String> HOSTS = Collections.nCopies(MEMBER_COUNT, "127.0.0.1");

    /** While this file is in the directory of the cluster, another contender has its turn. */
    private static final String RESTING_FILE = "resting";

    private static final long RESTING_PAUSE_MS = 50;

    /** No one choice is the best for all cases, so each of these is a contender. */
    enum Tuning {
        BRIEF("brief pauses", () -> new BackoffIdleStrategy(0, 100, 1_000, 200_000)),
        USUAL("usual pauses", BackoffIdleStrategy::new);

        private final String label;
        private final Supplier<IdleStrategy> idling;

        Tuning(String label, Supplier<IdleStrategy> idling) {
            this.label = label;
            this.idling = idling;
        }
    }

    private final Tuning tuning;
    private volatile boolean isResting;

    Aeron(Tuning tuning) {
        this.tuning = tuning;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new Aeron(Tuning.valueOf(arguments[2])).serve(new LibraryMember(arguments));
    }

    private int firstPort() {
        return FIRST_PORT + PORT_COUNT * tuning.ordinal();
    }

    private MediaDriver.Context tuned(MediaDriver.Context driver) {
        return driver.threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new RestingIdleStrategy())
                .initialWindowLength(WINDOW_BYTES)
                .socketRcvbufLength(WINDOW_BYTES)
                .socketSndbufLength(WINDOW_BYTES)
                .mtuLength(MTU_BYTES)
                .ipcMtuLength(MTU_BYTES)
                .dirDeleteOnStart(true);
    }

    private void serve(LibraryMember member) throws IOException, InterruptedException {
        ClusterConfig config = ClusterConfig.create(
                0, member.number, HOSTS, HOSTS, firstPort(), member.directory().toFile(), new MapService(member));
        config.errorHandler(Throwable::printStackTrace);
        config.aeronDirectoryName(sharedMemory(ProcessHandle.current().parent().orElseThrow(), "m" + member.number));
        tuned(config.mediaDriverContext());
        config.archiveContext()
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(RestingIdleStrategy::new)
                .fileSyncLevel(SYNC_DATA)
                .catalogFileSyncLevel(SYNC_DATA);
        config.clusteredServiceContext().idleStrategySupplier(RestingIdleStrategy::new);
        config.consensusModuleContext()
                .idleStrategySupplier(RestingIdleStrategy::new)
                .fileSyncLevel(SYNC_DATA)
                .ingressChannel("aeron:udp")
                .leaderHeartbeatIntervalNs(TimeUnit.MILLISECONDS.toNanos(FAILURE_TIMEOUT_MS / 10))
                .leaderHeartbeatTimeoutNs(TimeUnit.MILLISECONDS.toNanos(FAILURE_TIMEOUT_MS));
        ClusteredMediaDriver.launch(
                config.mediaDriverContext(), config.archiveContext(), config.consensusModuleContext());
        ClusteredServiceContainer.launch(config.clusteredServiceContext());
        while (true) {
            isResting = Files.exists(member.clusterDirectory.resolve(RESTING_FILE));
            TimeUnit.MILLISECONDS.sleep(RESTING_PAUSE_MS);
        }
    }

    /** The folder for the buffers of one driver. The client deletes those of all drivers when it is closed. */
    private String sharedMemory(ProcessHandle comparison, String driver) {
        return "/dev/shm/binnacle-raft-peers-" + comparison.pid() + "-" + tuning + "/" + driver;
    }

    /** The strategy of the tuning, except that a resting cluster polls rarely and so leaves the cores to the others. */
    private final class RestingIdleStrategy implements IdleStrategy {
        private final IdleStrategy usual = tuning.idling.get();

        @Override
        public void idle(int workCount) {
            if (workCount > 0) {
                reset();
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            if (isResting) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RESTING_PAUSE_MS) / 2);
            } else {
                usual.idle();
            }
        }

        @Override
        public void reset() {
            usual.reset();
        }
    }

    private static final class MapService implements ClusteredService {
        private final LibraryMember member;
        private Cluster cluster;

        MapService(LibraryMember member) {
            this.member = member;
        }

        @Override
        public void onStart(Cluster started, Image snapshot) {
            cluster = started;
        }

        @Override
        public void onSessionMessage(
                ClientSession session, long time, DirectBuffer buffer, int offset, int length, Header header) {
            byte[] entry = new byte[length - Long.BYTES];
            buffer.getBytes(offset + Long.BYTES, entry);
            member.apply(entry);
            cluster.idleStrategy().reset();
            while (session != null && isWorthRepeating(session.offer(buffer, offset, Long.BYTES))) {
                cluster.idleStrategy().idle();
            }
        }

        private static boolean isWorthRepeating(long result) {
            return result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
        }

        @Override
        public void onRoleChange(Cluster.Role role) {
            if (role == Cluster.Role.LEADER) {
                member.reportLeadership();
            }
        }

        @Override
        public void onSessionOpen(ClientSession session, long time) {}

        @Override
        public void onSessionClose(ClientSession session, long time, CloseReason reason) {}

        @Override
        public void onTimerEvent(long timerId, long time) {}

        @Override
        public void onTakeSnapshot(ExclusivePublication snapshot) {}

        @Override
        public void onTerminate(Cluster terminated) {}
    }

    @Override
    public String name() {
        return "Aeron Cluster (" + tuning.label + ")";
    }

    @Override
    public String release() {
        return LibraryMember.releaseOf(AeronCluster.class);
    }

    @Override
    public List<String> command(int member, Path directory) {
        List<String> command = new ArrayList<>(LibraryMember.command(Aeron.class, member, directory));
        command.add(1, "-Dagrona.disable.bounds.checks=true");
        command.add(tuning.name());
        return command;
    }

    @Override
    public void setResting(boolean shallRest, Path directory) throws IOException {
        isResting = shallRest;
        if (shallRest) {
            Files.writeString(directory.resolve(RESTING_FILE), "");
        } else {
            Files.deleteIfExists(directory.resolve(RESTING_FILE));
        }
    }

    @Override
    public Client connect(int leader) {
        return new PollingClient();
    }

    /** Aeron's client belongs to one thread, which sends and polls. */
    private final class PollingClient implements Client, Agent {
        private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

        private record Request(byte[] entry, Consumer<Boolean> onEnd) {}

        private final Queue<Request> unsent = new ConcurrentLinkedQueue<>();
        private final Map<Long, Request> unanswered = new HashMap<>();
        private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        private final MediaDriver driver = MediaDriver.launch(
                tuned(new MediaDriver.Context().aeronDirectoryName(sharedMemory(ProcessHandle.current(), "client"))));
        private final AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .messageTimeoutNs(TimeUnit.MINUTES.toNanos(1))
                .egressListener((session, time, buffer, offset, length, header) ->
                        unanswered.remove(buffer.getLong(offset)).onEnd.accept(true))
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
                .ingressChannel("aeron:udp")
                .ingressEndpoints(
                        ClusterConfig.ingressEndpoints(HOSTS, firstPort(), ClusterConfig.CLIENT_FACING_PORT_OFFSET)));
        private final AgentRunner runner =
                new AgentRunner(new RestingIdleStrategy(), Throwable::printStackTrace, null, this);
        private long nextNumber;
        private long keptAliveNs = System.nanoTime();

        PollingClient() {
            AgentRunner.startOnThread(runner);
        }

        @Override
        public void send(byte[] entry, Consumer<Boolean> onEnd) {
            unsent.add(new Request(entry, onEnd));
        }

        @Override
        public int doWork() {
            int workCount = cluster.pollEgress();
            for (Request next = unsent.peek(); next != null && tryOffer(next); next = unsent.peek()) {
                unanswered.put(nextNumber++, unsent.remove());
                workCount++;
            }
            if (System.nanoTime() - keptAliveNs > KEEP_ALIVE_INTERVAL_NS) {
                keptAliveNs = System.nanoTime();
                cluster.sendKeepAlive();
            }
            return workCount;
        }

        private boolean tryOffer(Request request) {
            message.putLong(0, nextNumber);
            message.putBytes(Long.BYTES, request.entry);
            return cluster.offer(message, 0, Long.BYTES + request.entry.length) > 0;
        }

        @Override
        public String roleName() {
            return "aeron-client";
        }

        @Override
        public void close() {
            runner.close();
            cluster.close();
            driver.close();
            IoUtil.delete(new File(sharedMemory(ProcessHandle.current(), "")), true);
        }
    }
}
