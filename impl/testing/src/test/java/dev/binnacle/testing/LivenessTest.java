package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Iterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class LivenessTest {
    @Test
    void a_healed_cluster_gives_an_open_watch_its_events_and_owes_a_closed_one_nothing() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1);
                EtcdClient client = new EtcdClient(etcd.leader().clientUri().getPort())) {
            watchFromStart(client).next();
            try (EtcdClient leaving = new EtcdClient(etcd.leader().clientUri().getPort())) {
                watchFromStart(leaving).next();
            }
            client.put("a", "1");

            etcd.history().verifyLiveness(Duration.ofSeconds(60));

            etcd.leader().stop();
            assertThatThrownBy(() -> etcd.history().verifyLiveness(Duration.ZERO))
                    .hasMessageContaining("call heal() first");
        }
    }

    private static Iterator<WatchResponse> watchFromStart(EtcdClient client) {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setStartRevision(1);
        return ClientCalls.blockingServerStreamingCall(
                client.channel(),
                WatchGrpc.getWatchMethod(),
                CallOptions.DEFAULT,
                WatchRequest.newBuilder().setCreateRequest(create).build());
    }
}
