package dev.binnacle.transport.netty;

import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.PeerUrl;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.TransportStats;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configuration, handler, TLS contexts and counters that all connections of a {@link PeerTransport} share. */
final class TransportContext {
    static final Logger LOG = LoggerFactory.getLogger(PeerTransport.class);

    final TransportConfig config;
    final PeerHandler handler;
    final RateLimitedLogger rateLimitedLogger = new RateLimitedLogger(LOG, this::nowNs);
    final AtomicLong corruptFrames = new AtomicLong();
    final AtomicLong unknownProtocols = new AtomicLong();
    final AtomicLong refusedHandshakes = new AtomicLong();
    final AtomicLong failedHandshakes = new AtomicLong();
    private final Ticker clock;
    private final Map<Long, PeerCounters> counters = new ConcurrentHashMap<>();
    private final @Nullable SslContext serverSslContext;
    private final @Nullable SslContext clientSslContext;

    TransportContext(TransportConfig config, PeerHandler handler, Ticker clock) throws IOException {
        this.clock = clock;
        this.config = config;
        this.handler = handler;
        PeerTls tls = config.tls();
        boolean servesTls = config.listenUrls().stream().anyMatch(PeerUrl::isTls);
        this.serverSslContext = tls != null && servesTls ? tls.files().serverContext(List.of()) : null;
        this.clientSslContext = tls != null ? tls.files().clientContext() : null;
    }

    /** Returns the context for accepting {@code https} connections. */
    SslContext serverSslContext() {
        if (serverSslContext == null) {
            throw new IllegalStateException("no listen URL is https");
        }
        return serverSslContext;
    }

    /** Returns the context for connecting to {@code https} URLs, or null if this member has no TLS files. */
    @Nullable
    SslContext clientSslContext() {
        return clientSslContext;
    }

    /** The only clock of the transport, so that it can run in the simulation. */
    long nowNs() {
        return clock.nanoTime();
    }

    PeerCounters counters(long memberId) {
        return counters.computeIfAbsent(memberId, id -> new PeerCounters(clock));
    }

    TransportStats stats(int connectionCount) {
        return new TransportStats(
                connectionCount,
                corruptFrames.get(),
                unknownProtocols.get(),
                refusedHandshakes.get(),
                failedHandshakes.get());
    }

    /** Formats an id as etcd does in its log. */
    static String hex(long id) {
        return Long.toHexString(id);
    }

    static Throwable rootCause(Throwable failure) {
        Throwable innermost = failure;
        for (int depth = 0; innermost.getCause() != null && depth < CAUSES_MAX; depth++) {
            innermost = innermost.getCause();
        }
        return innermost;
    }

    /**
     * Returns the message of the innermost cause in one line. Netty's outer exceptions only state that there was a
     * failure.
     */
    static String rootCauseMessage(Throwable failure) {
        Throwable innermost = rootCause(failure);
        if (innermost instanceof NotSslRecordException) {
            return "the other side does not use TLS"; // the exception's message is a dump of the received bytes
        }
        String message = innermost.getMessage();
        if (message == null || message.isBlank()) {
            return innermost.getClass().getSimpleName();
        }
        return NATIVE_ERROR_PREFIX
                .matcher(message.lines().findFirst().orElse(message))
                .replaceFirst("");
    }

    /** The technical prefix of messages from epoll. */
    private static final Pattern NATIVE_ERROR_PREFIX =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ");

    private static final int CAUSES_MAX = 16;

    /** Makes a decision about a member where it may wait for the disk, and passes the result on in {@code loop}. */
    <T> void decideAdmission(
            long memberId, byte[] introduction, Executor loop, Supplier<T> decision, Consumer<T> onDecided) {
        Optional<Executor> executor = handler.admissionExecutor(memberId, introduction);
        if (executor.isEmpty()) {
            onDecided.accept(decision.get());
            return;
        }
        executor.get().execute(() -> {
            T result = decision.get();
            try {
                loop.execute(() -> onDecided.accept(result));
            } catch (RejectedExecutionException e) {
                LOG.debug("dropped a handshake: the transport is closed");
            }
        });
    }
}
