import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Drives jetcd with the commands of README.md. An instance is one session. */
public final class JetcdDriver implements ClientInterceptor {
    private static final Map<String, JetcdDriver> SESSIONS = new ConcurrentHashMap<>();

    /** jetcd 0.7 sets the handler of a watch after it has sent the request, and drops the responses in between. */
    private static final boolean DROPS_EARLY_RESPONSES = System.getProperty("jetcd.version").startsWith("0.7.");

    /** Lets the member answer before jetcd goes on, so that a gap in {@link #afterOpening} shows in every run. */
    private static final long PAUSE_AFTER_REQUEST_NS = 50_000_000;

    private final Client client;
    private final Map<String, Watch.Watcher> watchers = new ConcurrentHashMap<>();

    /** The arguments of the running {@code call}; empty if there is none. */
    private volatile List<String> call = List.of();

    private JetcdDriver(String endpoint, String user, String password) {
        ClientBuilder builder = Client.builder()
                .endpoints("http://" + endpoint)
                .interceptor(this);
        client = (user.isEmpty() ? builder : builder.user(bytes(user)).password(bytes(password))).build();
    }

    public static void main(String[] args) {
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .forEach(line -> new Thread(() -> execute(List.of(line.split("\t", -1)))).start());
        System.exit(0);
    }

    private static void execute(List<String> fields) {
        String task = fields.get(0);
        List<String> args = fields.subList(3, fields.size());
        JetcdDriver session = SESSIONS.get(fields.get(2));
        try {
            switch (fields.get(1)) {
                case "open" -> SESSIONS.put(fields.get(2), new JetcdDriver(args.get(0), args.get(1), args.get(2)));
                case "get" -> session.client.getKVClient().get(bytes(args.get(0))).get();
                case "put" -> session.client.getKVClient().put(bytes(args.get(0)), bytes("")).get();
                case "watch" -> session.watch(task, args);
                case "lease" -> session.lease(task, args.get(0), Long.parseLong(args.get(1)));
                case "call" -> session.call(args);
                case "cancel" -> session.watchers.remove(args.get(0)).close();
                default -> SESSIONS.remove(fields.get(2)).client.close();
            }
            if (!List.of("watch", "lease").contains(fields.get(1))) {
                report(task, "ok", "");
            }
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            reportError(task, e);
        }
    }

    /** The single thread on which jetcd resumes watches. */
    private Executor watchThread() {
        try {
            Watch watches = client.getWatchClient();
            Field executor = watches.getClass().getDeclaredField("executor");
            executor.setAccessible(true);
            return (Executor) executor.get(watches);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of jetcd resumes watches in another way", e);
        }
    }

    /** Asks for the first response only when {@link #watchThread} has finished opening the stream. */
    private <Q, R> ClientCall<Q, R> afterOpening(ClientCall<Q, R> stream) {
        return new SimpleForwardingClientCall<>(stream) {
            private volatile boolean isOpen;

            @Override
            public void request(int count) {
                if (isOpen) {
                    stream.request(count);
                } else {
                    watchThread().execute(() -> {
                        isOpen = true;
                        stream.request(count);
                    });
                }
            }

            @Override
            public void sendMessage(Q request) {
                stream.sendMessage(request);
                LockSupport.parkNanos(PAUSE_AFTER_REQUEST_NS);
            }
        };
    }

    private void watch(String task, List<String> args) throws ExecutionException, InterruptedException {
        WatchOption option = WatchOption.builder()
                .withRevision(Long.parseLong(args.get(1)))
                .withRequireLeader(Boolean.parseBoolean(args.get(2)))
                .build();
        Supplier<Watch.Watcher> open = () -> client.getWatchClient()
                .watch(
                        bytes(args.get(0)),
                        option,
                        response -> response.getEvents()
                                .forEach(event -> report(task, "event", event.getKeyValue().getModRevision())),
                        (Throwable error) -> reportError(task, error));
        CompletableFuture.runAsync(() -> watchers.put(task, open.get()), watchThread()).get();
    }

    private void lease(String task, String key, long seconds) throws ExecutionException, InterruptedException {
        long id = client.getLeaseClient().grant(seconds).get().getID();
        client.getKVClient().put(bytes(key), bytes(""), PutOption.builder().withLeaseId(id).build()).get();
        client.getLeaseClient().keepAlive(id, new StreamObserver<>() {
            @Override
            public void onNext(LeaseKeepAliveResponse response) {
                report(task, "renewed", "");
            }

            @Override
            public void onError(Throwable error) {
                reportError(task, error);
            }

            @Override
            public void onCompleted() {
                report(task, "error", "the renewals are completed");
            }
        });
    }

    /** jetcd hides its stubs. The request takes the place of a get, which is what jetcd retries most readily. */
    private void call(List<String> args) throws ExecutionException, InterruptedException {
        call = args;
        try {
            client.getKVClient().get(bytes("replaced")).get();
        } finally {
            call = List.of();
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (DROPS_EARLY_RESPONSES && method.getFullMethodName().endsWith("/Watch")) {
            return afterOpening(next.newCall(method, options));
        }
        List<String> args = call;
        if (args.isEmpty() || !method.getFullMethodName().endsWith("/Range")) {
            return next.newCall(method, options);
        }
        MethodDescriptor<Q, R> replaced = method.toBuilder()
                .setFullMethodName(args.get(0))
                .setRequestMarshaller(new FixedRequest<>(Base64.getDecoder().decode(args.get(1))))
                .build();
        return next.newCall(replaced, options);
    }

    private record FixedRequest<Q>(byte[] body) implements MethodDescriptor.Marshaller<Q> {
        @Override
        public InputStream stream(Q request) {
            return new ByteArrayInputStream(body);
        }

        @Override
        public Q parse(InputStream stream) {
            throw new UnsupportedOperationException("a client parses no request");
        }
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static void reportError(String task, Throwable error) {
        report(task, "error", Stream.iterate(error, cause -> cause != null, Throwable::getCause).toList());
    }

    private static void report(String task, String kind, Object detail) {
        System.out.println(task + "\t" + kind + "\t" + detail.toString().replaceAll("\\s+", " "));
    }
}
