package dev.binnacle.etcd.rpc;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.store.BackendClosedException;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read that throws on a reading thread ends its call, which would otherwise wait for ever. */
class FailedReadTest {
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(utf8("k/")).setRangeEnd(utf8("k0")).build();

    private final MemoryBackend records = new MemoryBackend();
    private @Nullable RuntimeException nextFailure;

    private final StorageBackend backend = (StorageBackend) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StorageBackend.class}, (proxy, method, arguments) -> {
                RuntimeException failure = nextFailure;
                if (failure != null && method.getName().startsWith("read")) {
                    nextFailure = null;
                    throw failure;
                }
                return method.invoke(records, arguments);
            });

    private final SteppedServer server = new SteppedServer(
            ServerConfig.ServerLimits.DEFAULT,
            KeySpace.open(backend, StoreConfig.DEFAULT),
            TokenProvider.simple(Duration.ofDays(1)));

    private String outcomeOf(String method, RuntimeException failure) {
        IntStream.range(0, 20).forEach(number -> server.put("k/" + number, "v")); // too many for the event loop
        server.reads.isPaused = true;
        SteppedCall<?, ?> call = switch (method) {
            case "Range" -> server.call(KVGrpc.getRangeMethod(), ALL);
            case "RangeStream" -> server.call(KVGrpc.getRangeStreamMethod(), ALL);
            default ->
                server.call(
                        ElectionGrpc.getObserveMethod(),
                        LeaderRequest.newBuilder().setName(utf8("k")).build());
        };
        nextFailure = failure;
        server.resume(server.reads);
        assertThat(server.reservedBytes()).isZero();
        return call.outcome();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Range", "RangeStream", "Observe"})
    void a_closed_database_sends_the_client_to_another_member(String method) {
        assertThat(outcomeOf(method, new BackendClosedException()))
                .isEqualTo("UNAVAILABLE: etcdserver: server stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Range", "RangeStream", "Observe"})
    void any_other_exception_is_an_internal_error(String method) {
        assertThat(outcomeOf(method, new IllegalStateException("injected")))
                .isEqualTo("INTERNAL: etcdserver: internal error");
    }
}
