package dev.binnacle.tls;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A handler for listening sockets that closes new connections beyond a limit. Together the limits of clients, peers and
 * metrics leave file descriptors for the log, without which a member must stop, and none of the three can keep the
 * others out.
 */
@ChannelHandler.Sharable
public final class ConnectionLimiter extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** Far more than a cluster or its monitoring needs. */
    private static final int OTHER_CONNECTIONS_MAX = 1024;

    private static final int FILES_NOT_FOR_CLIENTS = 4 * OTHER_CONNECTIONS_MAX;

    /** A new connection takes 8 KiB, and one with a full table of headers and its first calls about 22 KiB. */
    private static final int HEAP_BYTES_PER_CLIENT = 48 << 10;

    private final String port;
    private final int countMax;
    private final String remedy;
    private final Semaphore permits;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final LongAdder refusals = new LongAdder();
    private volatile long nextWarningNs = System.nanoTime();

    private ConnectionLimiter(String port, long countMax, String remedy) {
        this.port = port;
        this.countMax = (int) Math.min(countMax, Integer.MAX_VALUE);
        this.remedy = remedy;
        this.permits = new Semaphore(this.countMax);
    }

    public static ConnectionLimiter forClients() {
        long files = openFilesMax();
        long byFiles = files - Math.min(files / 2, FILES_NOT_FOR_CLIENTS);
        long byHeap = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CLIENT;
        return byFiles < byHeap
                ? new ConnectionLimiter("client", byFiles, ", or allow more open files (ulimit -n)")
                : new ConnectionLimiter("client", byHeap, ", or give the member a larger heap");
    }

    public static ConnectionLimiter forPeers() {
        return new ConnectionLimiter("peer", Math.min(openFilesMax() / 8, OTHER_CONNECTIONS_MAX), "");
    }

    public static ConnectionLimiter forMetrics() {
        return new ConnectionLimiter("metrics", Math.min(openFilesMax() / 16, OTHER_CONNECTIONS_MAX), "");
    }

    public int countMax() {
        return countMax;
    }

    public List<Channel> openConnections() {
        return List.copyOf(open);
    }

    public long refusalCount() {
        return refusals.sum();
    }

    private static long openFilesMax() {
        long count = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : 0;
        return count > 0 ? count : Long.MAX_VALUE;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (permits.tryAcquire()) {
            open.add(connection);
            var _ = connection.closeFuture().addListener(closed -> {
                open.remove(connection);
                permits.release();
            });
            context.fireChannelRead(connection);
        } else {
            refusals.increment();
            warn(connection);
            // On this thread: it could accept connections faster than an event loop closes them.
            connection.unsafe().closeForcibly();
        }
    }

    private void warn(Channel connection) {
        long nowNs = System.nanoTime();
        if (nowNs - nextWarningNs >= 0) {
            nextWarningNs = nowNs + WARNING_INTERVAL_NS;
            LOG.atWarn()
                    .addKeyValue("remote-addr", connection.remoteAddress())
                    .log(
                            "closed a connection to the {} port: the limit is {} connections; close unused ones{}",
                            port,
                            countMax,
                            remedy);
        }
    }
}
