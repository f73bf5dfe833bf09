package dev.binnacle.etcd.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Map;

/**
 * Spells the header names of HTTP/1.1 as etcd does, such as {@code Content-Length}, because simple clients compare them
 * exactly. It also sees the responses that Netty's own handlers write.
 */
final class HeaderSpelling extends ChannelOutboundHandlerAdapter {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the writer has the promise
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof io.netty.handler.codec.http.HttpResponse response) {
            HttpHeaders headers = response.headers();
            List<Map.Entry<String, String>> fields = headers.entries();
            headers.clear();
            fields.forEach(field -> headers.add(spell(field.getKey()), field.getValue()));
            if (headers.contains(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)) {
                headers.set("Connection", "Upgrade");
            }
        }
        context.write(message, promise);
    }

    /** Each word begins with a capital. The names of RFC 6455 keep the second one of {@code WebSocket}. */
    private static String spell(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            boolean beginsWord = i == 0 || letters[i - 1] == '-';
            letters[i] = beginsWord ? Character.toUpperCase(letters[i]) : Character.toLowerCase(letters[i]);
        }
        return new String(letters).replace("Websocket", "WebSocket");
    }
}
