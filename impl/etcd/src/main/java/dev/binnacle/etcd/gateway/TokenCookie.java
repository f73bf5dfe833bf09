package dev.binnacle.etcd.gateway;

import dev.binnacle.etcd.http.HttpRequest;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.util.Optional;

/**
 * The cookie {@code token}, with which a websocket may log in, as in etcd. A browser adds it to the websockets of any
 * page, and CORS does not apply to them. So it does not count for a page of another origin, whatever {@code --cors}
 * says.
 */
final class TokenCookie {
    private TokenCookie() {}

    static Optional<String> of(HttpRequest request) {
        if (isFromOtherOrigin(request)) {
            return Optional.empty();
        }
        return ServerCookieDecoder.LAX.decodeAll(request.headers().get("cookie")).stream()
                .filter(cookie ->
                        cookie.name().equals("token") && !cookie.value().isEmpty())
                .map(Cookie::value)
                .findFirst();
    }

    /** A browser always names the origin. A page with TLS reaches a port without it through a proxy that ends TLS. */
    private static boolean isFromOtherOrigin(HttpRequest request) {
        String origin = request.origin();
        String host = request.headers().get("host");
        boolean isOwn = origin.equalsIgnoreCase("https://" + host)
                || (!request.client().isSecure() && origin.equalsIgnoreCase("http://" + host));
        return !origin.isEmpty() && !isOwn;
    }
}
