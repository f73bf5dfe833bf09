package dev.binnacle.etcd.shapes;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.store.Permission;
import dev.binnacle.store.mvcc.StoreConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class WatchCapacityTest {
    private static final long HEAP_BYTES = 64 << 20;

    private final SteppedServer server =
            new SteppedServer(new ServerConfig.ServerLimits(1 << 20, 128, 1000, 2, HEAP_BYTES), StoreConfig.DEFAULT);
    private boolean isFull;

    @ParameterizedTest
    @CsvSource({"0, 640000", "2, 580000"})
    void watches_take_what_is_counted_for_them_and_other_shares_yield(long startRevision, long countPerGib) {
        server.logInWith(Permission.Kind.READ, "a", "z");
        var stream = server.open(WatchGrpc.getWatchMethod());
        stream.passResponsesTo(response -> isFull |= response.getCanceled());
        long responsesBytes = server.memory.of(Share.RESPONSES).sizeBytesMax();
        long emptyBytes = ShapeMeter.liveBytes();

        long count = 0;
        for (; !isFull; count++) {
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(utf8("config/of/service/" + count))
                            .setStartRevision(startRevision))
                    .build());
            server.member.watchedKeys.clear();
        }

        assertThat(ShapeMeter.liveBytes() - emptyBytes)
                .isBetween(server.reservedBytes() * 3 / 4, server.reservedBytes());
        assertThat(count * (1 << 30) / HEAP_BYTES).isGreaterThan(countPerGib);
        assertThat(server.memory.of(Share.RESPONSES).sizeBytesMax()).isLessThan(responsesBytes * 5 / 6);
    }
}
