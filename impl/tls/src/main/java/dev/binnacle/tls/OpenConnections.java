package dev.binnacle.tls;

import dev.binnacle.tls.x509.ChainVerifier.Role;
import dev.binnacle.tls.x509.RefusedCertificateException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the connections of one TLS context whose certificate was revoked after the handshake, or whose authority was
 * removed. While there are connections, it reads the files of the {@link TrustPolicy} once a second.
 */
final class OpenConnections {
    private static final Logger LOG = LoggerFactory.getLogger(OpenConnections.class);
    private static final long INTERVAL_MS = 1_000;

    /** A slow disk must not hold up an event loop. The thread runs only while there are connections. */
    private final ScheduledThreadPoolExecutor timer = createTimer();

    private final TrustPolicy trust;
    private final Role role;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    // owned by the timer's thread
    private @Nullable FileContents contents;
    private @Nullable Rules rules;
    private boolean isFailing;

    private record Rules(FileContents contents, PolicyTrustManager manager) {}

    private static final class Connection {
        private final ChannelHandlerContext tls;
        private final X509Certificate[] chain;
        private final Instant handshake = Instant.now();
        private @Nullable FileContents checkedWith; // owned by the timer's thread

        Connection(ChannelHandlerContext tls, Certificate[] chain) {
            this.tls = tls;
            this.chain = Arrays.copyOf(chain, chain.length, X509Certificate[].class);
        }
    }

    /** @param role of the other side */
    OpenConnections(TrustPolicy trust, Role role) {
        this.trust = trust;
        this.role = role;
    }

    private static ScheduledThreadPoolExecutor createTimer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("revocations", true));
        timer.setKeepAliveTime(2 * INTERVAL_MS, TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    void addAfterHandshake(SslHandler handler) {
        boolean checksCertificates = role == Role.CLIENT ? trust.needsClientCert() : !trust.trustsAllServers();
        if (checksCertificates && !trust.files().isEmpty()) {
            Future<Channel> handshake = handler.handshakeFuture();
            var _ = handshake.addListener(done -> {
                if (done.isSuccess()) {
                    add(handshake.getNow(), handler);
                }
            });
        }
    }

    private void add(Channel channel, SslHandler handler) throws SSLPeerUnverifiedException {
        ChannelHandlerContext tls = channel.pipeline().context(handler);
        if (tls != null) { // otherwise it is closed already
            Connection connection =
                    new Connection(tls, handler.engine().getSession().getPeerCertificates());
            connections.add(connection);
            var _ = channel.closeFuture().addListener(closed -> connections.remove(connection));
            schedule();
        }
    }

    private void schedule() {
        if (!connections.isEmpty() && isScheduled.compareAndSet(false, true)) {
            var _ = timer.schedule(this::checkAll, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void checkAll() {
        try {
            readRules();
            Rules current = rules;
            if (current != null && current.contents.equals(contents)) {
                connections.forEach(connection -> check(connection, current));
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("cannot check the certificates of open connections, so they stay: {}", e.getMessage());
            }
            isFailing = true;
        } finally {
            isScheduled.set(false);
            schedule();
        }
    }

    /** Files count when they were read twice alike, because one that is being written may lack an authority. */
    private void readRules() throws IOException {
        FileContents before = contents;
        FileContents read = FileContents.read(trust.files());
        contents = read;
        if (read.equals(before) && (rules == null || !rules.contents.equals(read))) {
            rules = new Rules(read, new PolicyTrustManager(trust, read));
        }
    }

    @SuppressWarnings("ReferenceEquality") // comparing the bytes for each connection would be slow
    private void check(Connection connection, Rules current) {
        if (connection.checkedWith == current.contents) {
            return;
        }
        connection.checkedWith = current.contents;
        try {
            current.manager.checkAgain(connection.chain, role, connection.handshake);
        } catch (RefusedCertificateException e) {
            LOG.atWarn()
                    .addKeyValue("remote-addr", connection.tls.channel().remoteAddress())
                    .addKeyValue("error", e.getMessage())
                    .log("closed a connection whose certificate is no longer trusted");
            // From the channel's end, HTTP/2 would first wait for the open streams.
            var _ = connection.tls.close();
        }
    }
}
