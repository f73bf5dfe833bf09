package dev.binnacle.etcd.connection;

import dev.binnacle.etcd.memory.ClientConnection;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/** Gives all handlers of a channel the same {@link ClientConnection}. Thread-safe. */
public final class ClientConnections {
    private static final AttributeKey<ClientConnection> KEY =
            AttributeKey.valueOf(ClientConnections.class, "connection");

    private ClientConnections() {}

    public static ClientConnection of(Channel channel) {
        Attribute<ClientConnection> attribute = channel.attr(KEY);
        if (attribute.get() == null) {
            attribute.setIfAbsent(new ClientConnection());
        }
        return attribute.get();
    }

    /** Without the port, because one client may have many connections. */
    public static String addressOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? NetUtil.toAddressString(remote.getAddress())
                : "local";
    }
}
