package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig.ServerLimits;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedStreamsTest {
    private static SteppedCall<WatchRequest, WatchResponse> halfClosed(SteppedServer server, boolean keepsItsWatch) {
        SteppedCall<WatchRequest, WatchResponse> client = server.open(WatchGrpc.getWatchMethod());
        client.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build());
        client.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(keepsItsWatch ? 1 : 0))
                .build());
        client.halfClose();
        return client;
    }

    @ParameterizedTest
    @CsvSource({"1024, 100000, 256", "16, 100000, 16", "1024, 10, 5"})
    void only_the_oldest_of_many_end(long heapMiB, int streamsPerConnectionMax, int keptCount) {
        var server = new SteppedServer(
                new ServerLimits(1 << 20, 128, streamsPerConnectionMax, 2, heapMiB << 20), StoreConfig.DEFAULT);
        var watching = halfClosed(server, true);

        List<SteppedCall<WatchRequest, WatchResponse>> unused = Stream.generate(() -> halfClosed(server, false))
                .limit(keptCount + 2L)
                .toList();

        assertThat(unused.subList(0, 2)).extracting(SteppedCall::outcome).containsOnly("OK");
        assertThat(unused.subList(2, unused.size()))
                .extracting(SteppedCall::outcome)
                .containsOnly("open");
        assertThat(watching.outcome()).isEqualTo("open");
    }

    @Test
    void they_take_no_memory_that_streams_with_watches_need() {
        int streamCount = 256;
        var server = new SteppedServer(
                TestServer.limitsWith(Share.WATCHES, (long) streamCount * OpenWatches.STREAM_BYTES),
                StoreConfig.DEFAULT);
        var unused = halfClosed(server, false);
        assertThat(unused.outcome()).isEqualTo("open");

        for (int i = 0; i < streamCount; i++) {
            assertThat(server.open(WatchGrpc.getWatchMethod()).outcome()).isEqualTo("open");
        }

        assertThat(unused.outcome()).isEqualTo("OK");
    }
}
