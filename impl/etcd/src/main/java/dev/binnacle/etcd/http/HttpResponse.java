package dev.binnacle.etcd.http;

import io.grpc.Status;
import io.netty.handler.codec.DateFormatter;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * @param contentType empty for none
 * @param headers other than content type, length and date; names in lower case
 */
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate"}) // never compared; Netty formats only such dates
public record HttpResponse(int status, String contentType, byte[] body, Map<String, String> headers) {
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

    public static HttpResponse of(int status, String contentType, byte[] body) {
        return new HttpResponse(status, contentType, body, Map.of());
    }

    public static HttpResponse text(int status, String body) {
        return of(status, PLAIN_TEXT, body.getBytes(StandardCharsets.UTF_8));
    }

    /** An error in the form of the JSON gateway. The text must need no escapes. */
    public static HttpResponse error(int status, Status.Code code, @Nullable String text) {
        String json = "{\"code\":" + code.value() + ",\"message\":\"" + text + "\"}";
        return of(status, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    public static HttpResponse empty(int status) {
        return of(status, "", new byte[0]);
    }

    /** The headers that all versions of HTTP have in common. */
    Map<String, String> allHeaders() {
        Map<String, String> all = new LinkedHashMap<>(headers);
        if (!contentType.isEmpty()) {
            all.put("content-type", contentType);
        }
        all.put("date", DateFormatter.format(new Date()));
        return all;
    }

    public HttpResponse with(String name, String value) {
        return with(Map.of(name, value));
    }

    HttpResponse with(Map<String, String> moreHeaders) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(moreHeaders);
        return new HttpResponse(status, contentType, body, all);
    }
}
