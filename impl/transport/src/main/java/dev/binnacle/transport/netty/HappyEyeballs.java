package dev.binnacle.transport.netty;

import dev.binnacle.transport.PeerUrl;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Connects to the first address of a host that answers (RFC 8305). The next address is tried when an attempt has failed
 * or has taken 300 ms. Owned by the event loop of the bootstrap.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a needless channel to close, or for the next attempt
final class HappyEyeballs {
    private static final int ATTEMPT_DELAY_MS = 300;

    private final Bootstrap bootstrap;
    private final OutboundConnection connection;
    private final Consumer<Channel> onConnected;
    private final Queue<InetAddress> untried = new ArrayDeque<>();
    private final List<ChannelFuture> running = new ArrayList<>();
    private boolean isConnected;

    /** @param onConnected called before the channel reports that it is active */
    HappyEyeballs(Bootstrap bootstrap, OutboundConnection connection, Consumer<Channel> onConnected) {
        this.bootstrap = bootstrap;
        this.connection = connection;
        this.onConnected = onConnected;
    }

    /** Closes the connection if all addresses fail. */
    void connect(List<InetAddress> addresses) {
        untried.addAll(addresses);
        tryNext();
    }

    private void tryNext() {
        if (isConnected || untried.isEmpty() || connection.isClosed()) {
            return;
        }
        ChannelFuture attempt = bootstrap.connect(untried.remove(), PeerUrl.port(connection.url()));
        running.add(attempt);
        attempt.addListener(done -> onDone(attempt));
        if (!untried.isEmpty()) {
            bootstrap.config().group().schedule(this::tryNext, ATTEMPT_DELAY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void onDone(ChannelFuture attempt) {
        running.remove(attempt);
        if (isConnected) {
            return;
        }
        if (attempt.isSuccess()) {
            isConnected = true;
            List.copyOf(running).forEach(other -> other.channel().close());
            onConnected.accept(attempt.channel());
        } else if (untried.isEmpty() && running.isEmpty()) {
            connection.close(TransportContext.rootCauseMessage(attempt.cause()));
        } else {
            tryNext();
        }
    }
}
