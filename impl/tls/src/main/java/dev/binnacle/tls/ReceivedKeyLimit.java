package dev.binnacle.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns off the JDK's limit for the bytes that a connection receives with one key of TLS 1.3. Past that limit, 128 GiB,
 * the JDK asks for a new key after every record until the answer arrives, and Go ends a connection after 16 such
 * requests in a row. RFC 8446, section 5.5, puts the limit on the sender, and the JDK still renews the keys with which
 * it sends.
 *
 * <p>The JDK has one setting for both directions. So this handler changes a field of the current key before each read,
 * which works only if {@code sun.security.ssl} is opened.
 */
final class ReceivedKeyLimit extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ReceivedKeyLimit.class);

    private final Object inputRecord;
    private final Field cipher;
    private final Field isLimited;

    private ReceivedKeyLimit(SSLEngine engine) throws ReflectiveOperationException {
        Object ofJdk = engine.getClass().getName().startsWith("io.netty.")
                ? field("io.netty.handler.ssl.JdkSslEngine", "engine").get(engine)
                : engine;
        Object connection =
                field("sun.security.ssl.SSLEngineImpl", "conContext").get(ofJdk);
        inputRecord = field("sun.security.ssl.TransportContext", "inputRecord").get(connection);
        cipher = field("sun.security.ssl.InputRecord", "readCipher");
        isLimited = field("sun.security.ssl.SSLCipher$SSLReadCipher", "keyLimitEnabled");
    }

    private static Field field(String className, String name) throws ReflectiveOperationException {
        Field field = Class.forName(className).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Takes effect when the handshake of {@code tls} has succeeded. */
    static SslHandler turnOff(SslHandler tls) {
        Future<Channel> handshake = tls.handshakeFuture();
        var _ = handshake.addListener(done -> {
            if (done.isSuccess()) {
                addTo(handshake.getNow(), tls.engine());
            }
        });
        return tls;
    }

    private static void addTo(Channel channel, SSLEngine engine) {
        try {
            channel.pipeline().addFirst(new ReceivedKeyLimit(engine));
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException e) {
            LOG.debug("cannot turn off the limit for received bytes: {}", e.toString());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IllegalAccessException {
        isLimited.setBoolean(cipher.get(inputRecord), false);
        context.fireChannelRead(message);
    }
}
