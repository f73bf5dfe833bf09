package dev.binnacle.transport.netty;

import dev.binnacle.tls.CertificateNames;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Checks after the TLS handshake of an inbound connection that the names in the client's certificate match its address,
 * as etcd does. It buffers received data until then, and is finally replaced by a {@link PeerProtocolDetector}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
final class PeerAddressVerifier extends ByteToMessageDecoder {
    private final TransportContext transportContext;
    private final PeerServer server;
    private final DnsResolver dnsResolver;

    PeerAddressVerifier(TransportContext transportContext, PeerServer server, DnsResolver dnsResolver) {
        this.transportContext = transportContext;
        this.server = server;
        this.dnsResolver = dnsResolver;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // Buffers all data. Netty passes it on when this handler leaves the pipeline.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                verify(context);
            } else {
                refuse(context, TransportContext.rootCauseMessage(handshake.cause()));
            }
        } else if (event instanceof IdleStateEvent) {
            context.close();
        } else {
            super.userEventTriggered(context, event);
        }
    }

    private void verify(ChannelHandlerContext context) {
        X509Certificate certificate = certificate(context);
        if (certificate == null || !server.checksClientAddress()) {
            accept(context);
            return;
        }
        InetAddress remote = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        CertificateNames certificateNames = CertificateNames.of(certificate);
        if (certificateNames.isDecidedWithoutLookup(remote)) {
            acceptOrRefuse(context, certificateNames.coversClientAddress(remote), remote, certificateNames);
            return;
        }
        context.channel().config().setAutoRead(false);
        dnsResolver.run(() -> {
            boolean isCovered = certificateNames.coversClientAddress(remote);
            context.executor().execute(() -> {
                if (context.channel().isActive()) { // the client may have given up during the lookup
                    context.channel().config().setAutoRead(true);
                    acceptOrRefuse(context, isCovered, remote, certificateNames);
                }
            });
        });
    }

    private void acceptOrRefuse(
            ChannelHandlerContext context, boolean isCovered, InetAddress remote, CertificateNames certificateNames) {
        if (isCovered) {
            accept(context);
        } else {
            refuse(
                    context,
                    "its certificate is for " + certificateNames.describe() + ", not for " + remote.getHostAddress());
        }
    }

    private void accept(ChannelHandlerContext context) {
        context.pipeline().addLast(new PeerProtocolDetector(transportContext, server));
        context.pipeline().remove(this);
    }

    private void refuse(ChannelHandlerContext context, String reason) {
        transportContext.failedHandshakes.incrementAndGet();
        String remote = PeerServer.remoteAddress(context.channel());
        transportContext.rateLimitedLogger.warn(
                "tls " + reason, "rejected connection on peer endpoint from " + remote + ": " + reason);
        context.close();
    }

    private static @Nullable X509Certificate certificate(ChannelHandlerContext context) {
        try {
            Certificate[] chain = context.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate certificate ? certificate : null;
        } catch (SSLPeerUnverifiedException e) {
            return null; // the client has none, and none is required
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close(); // the handshake's completion event contains the reason
    }
}
