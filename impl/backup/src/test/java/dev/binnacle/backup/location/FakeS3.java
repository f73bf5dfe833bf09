package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The requests of S3 that a backup needs, on the loopback address, with one bucket named {@code bucket}. */
final class FakeS3 implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("<Key>(.*?)</Key>");

    private final HttpServer server;
    private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Answer> fixedAnswers = new ConcurrentHashMap<>();
    private volatile boolean hasBatchDelete = true;
    private volatile Headers lastHeaders = new Headers();

    private record Answer(int status, String body) {}

    /** @param tls null for plain HTTP */
    FakeS3(@Nullable SSLContext tls) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        if (tls == null) {
            server = HttpServer.create(address, 0);
        } else {
            HttpsServer secure = HttpsServer.create(address, 0);
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
            server = secure;
        }
        server.createContext("/", this::serve);
        server.start();
    }

    String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /**
     * They name this server, a region and credentials, so that the SDK asks no other host and reads no file of the
     * user.
     */
    Map<String, String> variables() {
        return new HashMap<>(Map.of(
                "AWS_ENDPOINT_URL", endpoint(),
                "AWS_REGION", "us-east-1",
                "AWS_ACCESS_KEY_ID", "key-of-variable",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null"));
    }

    /** As Google Cloud Storage does, it then also reports a deleted key that does not exist. */
    void refuseBatchDeletes() {
        hasBatchDelete = false;
    }

    /** From now on, every request with this method gets this answer, and has no effect. */
    void answerAll(String method, int status, String body) {
        fixedAnswers.put(method, new Answer(status, body));
    }

    @Nullable
    String lastHeader(String name) {
        return lastHeaders.getFirst(name);
    }

    /** Each has the method, the host, the path and the authorization. */
    List<String> requests() {
        return requests;
    }

    private void serve(HttpExchange exchange) throws IOException {
        String host = exchange.getRequestHeaders().getFirst("Host");
        String path = exchange.getRequestURI().getPath();
        requests.add(exchange.getRequestMethod() + " " + host + path + " "
                + exchange.getRequestHeaders().getFirst("Authorization"));
        String key = (host.startsWith("bucket.") ? path : path.replaceFirst("^/bucket", "")).replaceFirst("^/", "");
        byte[] body = exchange.getRequestBody().readAllBytes();
        lastHeaders = exchange.getRequestHeaders();
        Answer fixed = fixedAnswers.get(exchange.getRequestMethod());
        if (fixed != null) {
            answer(exchange, fixed.status(), fixed.body());
            return;
        }
        switch (exchange.getRequestMethod()) {
            case "PUT" -> {
                objects.put(key, body);
                answer(exchange, 200, "");
            }
            case "DELETE" -> {
                boolean isKnown = objects.remove(key) != null || hasBatchDelete;
                answer(exchange, isKnown ? 204 : 404, isKnown ? "" : error("NoSuchKey"));
            }
            case "POST" -> {
                if (hasBatchDelete) {
                    KEY.matcher(new String(body, UTF_8)).results().forEach(each -> objects.remove(each.group(1)));
                }
                answer(
                        exchange,
                        hasBatchDelete ? 200 : 400,
                        hasBatchDelete ? "<DeleteResult/>" : error("NotImplemented"));
            }
            default -> {
                byte[] content = key.isEmpty()
                        ? list(exchange.getRequestURI().getRawQuery()).getBytes(UTF_8)
                        : objects.get(key);
                answer(
                        exchange,
                        content == null ? 404 : 200,
                        content == null ? error("NoSuchKey").getBytes(UTF_8) : content);
            }
        }
    }

    private static String error(String code) {
        return "<Error><Code>" + code + "</Code></Error>";
    }

    private String list(String rawQuery) {
        Map<String, String> query = Stream.of(rawQuery.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0], pair -> pair.length == 1 ? "" : URLDecoder.decode(pair[1], UTF_8)));
        String prefix = query.getOrDefault("prefix", "");
        List<String> entries = objects
                .tailMap(query.getOrDefault("continuation-token", query.getOrDefault("start-after", "")), false)
                .keySet()
                .stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> query.containsKey("delimiter") && key.indexOf('/', prefix.length()) >= 0
                        ? key.substring(0, key.indexOf('/', prefix.length()) + 1)
                        : key)
                .distinct()
                .limit(BackupTarget.PAGE_SIZE)
                .toList();
        boolean isTruncated = entries.size() == BackupTarget.PAGE_SIZE;
        return entries.stream()
                .map(entry -> entry.endsWith("/")
                        ? "<CommonPrefixes><Prefix>" + entry + "</Prefix></CommonPrefixes>"
                        : "<Contents><Key>" + entry + "</Key></Contents>")
                .collect(Collectors.joining(
                        "",
                        "<ListBucketResult><IsTruncated>" + isTruncated + "</IsTruncated>",
                        (isTruncated
                                        ? "<NextContinuationToken>" + entries.get(entries.size() - 1)
                                                + "</NextContinuationToken>"
                                        : "")
                                + "</ListBucketResult>"));
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        answer(exchange, status, text.getBytes(UTF_8));
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    void add(String key) {
        objects.put(key, new byte[1]);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
