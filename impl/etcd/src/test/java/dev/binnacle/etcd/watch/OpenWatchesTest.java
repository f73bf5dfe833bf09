package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig.ServerLimits;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.fixture.WatchClient;
import dev.binnacle.etcd.memory.Share;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OpenWatchesTest {
    private static final int SHARE_BYTES = 64 << 10;
    private static final ServerLimits LIMITS = TestServer.limitsWith(Share.WATCHES, SHARE_BYTES);

    private final TestServer server = new TestServer(TestServer.withLimits(LIMITS));

    @AfterEach
    void close() {
        server.close();
    }

    /** Returns the number of watches before the first refusal. */
    private static int fill(WatchClient client, String key) {
        for (int count = 0; count <= SHARE_BYTES / OpenWatches.WATCH_BYTES; count++) {
            WatchResponse response = client.create(key).next();
            if (response.getCanceled()) {
                assertThat(response.getCancelReason()).contains("too many watches");
                return count;
            }
        }
        throw new AssertionError("no watch was refused");
    }

    @Test
    void a_client_that_never_cancels_is_refused_while_its_watches_and_other_clients_go_on() {
        WatchClient leaking = server.watch();
        assertThat(fill(leaking, "k")).isGreaterThan(100);
        ManagedChannel second =
                NettyChannelBuilder.forAddress(server.address()).usePlaintext().build();
        WatchClient other = new WatchClient(WatchGrpc.newStub(second)).create("k");
        assertThat(other.next().getCanceled()).isFalse();

        server.put("k", "v");

        assertThat(leaking.next().getEventsCount()).isOne();
        assertThat(other.next().getEventsCount()).isOne();
        second.shutdownNow();
    }

    @Test
    void keys_count_towards_the_limit() {
        assertThat(fill(server.watch(), "k".repeat(25_000))).isEqualTo(2);
    }

    @Test
    void cancelled_and_invalid_watches_free_their_memory() {
        WatchClient client = server.watch();
        fill(client, "k");
        client.cancel(0);
        client.next();
        assertThat(client.create(watch -> watch.setStartRevision(-1)).next().getCancelReason())
                .contains("compacted");

        assertThat(fill(client, "k")).isOne();
    }

    @Test
    void a_closed_stream_frees_all_its_memory() throws Exception {
        int count;
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            count = fill(context.call(server::watch), "k");
        }
        server.put("after", "the cancellation");

        assertThat(fill(server.watch(), "k")).isEqualTo(count);
    }

    @Test
    void streams_without_watches_count_too() {
        server.put("connected", ""); // streams now arrive in their order
        for (int i = 0; i < SHARE_BYTES / OpenWatches.STREAM_BYTES; i++) {
            server.watch();
        }

        assertThat(server.watch().end()).startsWith("RESOURCE_EXHAUSTED: etcdserver: too many watches");
    }
}
