package dev.binnacle.etcd.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A plain HTTP request.
 *
 * @param query all values of each query parameter
 * @param body the complete body; empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HttpRequest(
        String method,
        String path,
        Map<String, List<String>> query,
        HeaderLookup headers,
        HttpClientIdentity client,
        byte[] body) {

    private static final Pattern SCHEME_AND_HOST = Pattern.compile("^(?i)https?://[^/?]*");
    private static final Pattern PERCENT_WITHOUT_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    /** Returns the value of the header with this lower-case name, or an empty text. */
    @FunctionalInterface
    public interface HeaderLookup {
        String get(String name);
    }

    /** @param target a path with its query, or a whole URL as proxies send it */
    static HttpRequest of(String method, String target, HeaderLookup headers, HttpClientIdentity client, byte[] body) {
        String pathAndQuery = SCHEME_AND_HOST.matcher(target).replaceFirst("");
        var uri = new QueryStringDecoder(
                PERCENT_WITHOUT_ESCAPE.matcher(pathAndQuery).replaceAll("%25"));
        return new HttpRequest(method, uri.path(), uri.parameters(), headers, client, body);
    }

    /** The host name in the request, without port; may be empty. */
    public String host() {
        String authority = headers.get("host");
        int colon = authority.lastIndexOf(':');
        boolean hasPort = colon > authority.lastIndexOf(']');
        return hasPort ? authority.substring(0, colon) : authority;
    }

    /** The origin of the web page that sent the request; empty if there is none. */
    public String origin() {
        return headers.get("origin");
    }

    /** All values of a query parameter. */
    public List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }
}
