package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The requests of S3 that a backup needs, on the loopback address, with one bucket named {@code bucket}. */
public final class FakeS3 implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("<Key>(.*?)</Key>");

    static {
        System.setProperty("sun.net.httpserver.nodelay", "true"); // otherwise each response waits for 40 ms
    }

    private final HttpServer server;
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Answer> fixedAnswers = new ConcurrentHashMap<>();
    private volatile MemoryTarget objects = new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);
    private volatile Function<String, S3Fault> faults = request -> S3Fault.NONE;
    private volatile Comparator<String> order = Comparator.naturalOrder();
    private volatile int pageSize = BackupTarget.PAGE_SIZE;
    private volatile boolean isDirectoryBucket;
    private volatile boolean hasBatchDelete = true;
    private volatile Headers lastHeaders = new Headers();

    /** @param body has a character for each byte */
    private record Answer(int status, String body) {
        static Answer error(int status, String code) {
            return new Answer(status, "<Error><Code>" + code + "</Code></Error>");
        }
    }

    /** @param tls null for plain HTTP */
    public FakeS3(@Nullable SSLContext tls) throws IOException {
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
    public Map<String, String> variables() {
        return new HashMap<>(Map.of(
                "AWS_ENDPOINT_URL", endpoint(),
                "AWS_REGION", "us-east-1",
                "AWS_ACCESS_KEY_ID", "key-of-variable",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null"));
    }

    /** From now on, these are the files of the bucket. */
    public void setObjects(MemoryTarget next) {
        objects = next;
    }

    /** The function gets each request, as {@link S3Fault#canSpoil} does. */
    public void spoil(Function<String, S3Fault> next) {
        faults = next;
    }

    public void listIn(Comparator<String> nextOrder, int nextPageSize) {
        order = nextOrder;
        pageSize = nextPageSize;
    }

    /** Refuses listings that begin after a key, or whose prefix is no folder. */
    public void actAsDirectoryBucket() {
        isDirectoryBucket = true;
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
        String method = exchange.getRequestMethod();
        Map<String, String> query =
                queryOf(Objects.toString(exchange.getRequestURI().getRawQuery(), ""));
        boolean isListing = method.equals("GET") && key.isEmpty();
        S3Fault fault = faults.apply(isListing ? "LIST " + query.get("prefix") : method + " " + key);
        Answer answer = switch (fault) {
            case INTERNAL_ERROR -> Answer.error(500, "InternalError");
            case SLOW_DOWN -> Answer.error(503, "SlowDown");
            case NOT_FOUND -> Answer.error(404, "NoSuchKey");
            case LOST_WRITE -> new Answer(200, "");
            default -> fixedAnswers.get(method);
        };
        if (answer == null) {
            answer = isListing ? list(query, fault) : execute(method, key, body);
        }
        send(exchange, fault == S3Fault.ERROR_AFTER_EFFECT ? Answer.error(500, "InternalError") : answer, fault);
    }

    private Answer execute(String method, String key, byte[] body) {
        try {
            return switch (method) {
                case "PUT" -> {
                    objects.put(key, body);
                    yield new Answer(200, "");
                }
                case "DELETE" -> {
                    if (!hasBatchDelete) {
                        objects.get(key);
                    }
                    objects.delete(List.of(key));
                    yield new Answer(204, "");
                }
                case "POST" -> {
                    if (!hasBatchDelete) {
                        yield Answer.error(400, "NotImplemented");
                    }
                    objects.delete(KEY.matcher(new String(body, UTF_8))
                            .results()
                            .map(each -> each.group(1))
                            .toList());
                    yield new Answer(200, "<DeleteResult/>");
                }
                default -> new Answer(200, new String(objects.get(key), ISO_8859_1));
            };
        } catch (NoSuchFileException e) {
            return Answer.error(404, "NoSuchKey");
        }
    }

    private static Map<String, String> queryOf(String rawQuery) {
        return Stream.of(rawQuery.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0], pair -> pair.length == 1 ? "" : URLDecoder.decode(pair[1], UTF_8)));
    }

    /** A token is the number of its request, a colon, and the last entry that was sent. */
    private Answer list(Map<String, String> query, S3Fault fault) throws IOException {
        String prefix = query.getOrDefault("prefix", "");
        if (isDirectoryBucket && (query.containsKey("start-after") || !prefix.matches("|.*/"))) {
            return Answer.error(400, "InvalidRequest");
        }
        String after = query.getOrDefault("continuation-token", ":").split(":", 2)[1];
        List<String> rest =
                objects.firstNames(prefix, query.getOrDefault("start-after", ""), Integer.MAX_VALUE).stream()
                        .map(key -> query.containsKey("delimiter") && key.indexOf('/', prefix.length()) >= 0
                                ? key.substring(0, key.indexOf('/', prefix.length()) + 1)
                                : key)
                        .distinct()
                        .filter(entry -> after.isEmpty() || order.compare(entry, after) > 0)
                        .sorted(order)
                        .toList();
        int count = switch (fault) {
            case SHORT_PAGE, SHORT_LAST_PAGE, PAGE_WITHOUT_TOKEN -> Math.min(pageSize, rest.size()) / 2;
            case EMPTY_PAGE, EMPTY_LAST_PAGE -> 0;
            default -> Math.min(pageSize, rest.size());
        };
        boolean isTruncated =
                count < rest.size() && fault != S3Fault.SHORT_LAST_PAGE && fault != S3Fault.EMPTY_LAST_PAGE;
        String token = isTruncated && fault != S3Fault.PAGE_WITHOUT_TOKEN
                ? "<NextContinuationToken>" + requests.size() + ":" + (count == 0 ? after : rest.get(count - 1))
                        + "</NextContinuationToken>"
                : "";
        String entries = rest.subList(fault == S3Fault.PAGE_WITHOUT_FIRST_HALF ? count / 2 : 0, count).stream()
                .sorted(fault == S3Fault.REVERSED_PAGE ? order.reversed() : order)
                .map(entry -> entry.endsWith("/")
                        ? "<CommonPrefixes><Prefix>" + entry + "</Prefix></CommonPrefixes>"
                        : "<Contents><Key>" + entry + "</Key></Contents>")
                .collect(Collectors.joining());
        return new Answer(
                200,
                "<ListBucketResult><IsTruncated>" + isTruncated + "</IsTruncated>" + entries + token
                        + "</ListBucketResult>");
    }

    /** The server closes the connection if this throws. */
    private static void send(HttpExchange exchange, Answer answer, S3Fault fault) throws IOException {
        byte[] body = answer.body().getBytes(ISO_8859_1);
        int sentBytes = switch (fault) {
            case NO_RESPONSE -> throw new IOException("no response is sent");
            case CUT_BODY, HALF_BODY -> body.length / 2;
            case EMPTY_BODY -> 0;
            default -> body.length;
        };
        if (fault == S3Fault.FLIPPED_BIT) {
            body[body.length / 2] ^= 1;
        }
        exchange.sendResponseHeaders(
                answer.status(), sentBytes == 0 ? -1 : fault == S3Fault.CUT_BODY ? body.length : sentBytes);
        if (sentBytes > 0) {
            exchange.getResponseBody().write(body, 0, sentBytes);
            exchange.getResponseBody().flush();
        }
        if (fault == S3Fault.CUT_BODY) {
            throw new IOException("the rest of the body is not sent");
        }
        exchange.close();
    }

    void add(String key) {
        objects.put(key, new byte[1]);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
