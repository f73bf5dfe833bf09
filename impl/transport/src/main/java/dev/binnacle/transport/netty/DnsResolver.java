package dev.binnacle.transport.netty;

import dev.binnacle.tls.HostNames;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Resolves host names on threads of their own, since a lookup may take seconds and must not delay heartbeats. The
 * threads end when there is nothing to resolve.
 */
final class DnsResolver implements AutoCloseable {
    private static final int QUEUED_LOOKUPS_MAX = 1024;
    /** The lookup of a member that is gone must not delay those of the others. */
    private static final int THREADS_MAX = 4;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS_MAX,
            THREADS_MAX,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(QUEUED_LOOKUPS_MAX),
            new DefaultThreadFactory("peer-names", true),
            new ThreadPoolExecutor.DiscardPolicy());

    DnsResolver() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Calls {@code callback} on {@code loop} with all addresses, none for an unknown host; for an address at once. */
    void resolve(String host, EventLoop loop, Consumer<List<InetAddress>> callback) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            callback.accept(List.of(literal));
            return;
        }
        run(() -> {
            List<InetAddress> addresses = HostNames.addressesOf(host);
            loop.execute(() -> callback.accept(addresses));
        });
    }

    /** Runs {@code task}, which may block on a lookup, on a thread for lookups. */
    void run(Runnable task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (RejectedExecutionException e) {
                TransportContext.LOG.debug("dropped a resolved address: the transport is closed");
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
