package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicationCheckTest {
    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    /** A store of one key, which confirms each put outside a transaction and then loses it. */
    private static final class OneKeyStore extends KVGrpc.KVImplBase {
        private volatile ByteString value = ByteString.EMPTY;

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> responses) {
            RangeResponse.Builder response = RangeResponse.newBuilder();
            response.addKvsBuilder().setValue(value);
            responses.onNext(response.build());
            responses.onCompleted();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> responses) {
            value = request.getSuccess(0).getRequestPut().getValue();
            responses.onNext(TxnResponse.getDefaultInstance());
            responses.onCompleted();
        }

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> responses) {
            responses.onNext(PutResponse.getDefaultInstance());
            responses.onCompleted();
        }
    }

    private void addMember(OneKeyStore store) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(store)
                .build()
                .start();
        servers.add(server);
        channels.add(NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build());
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void members_with_separate_data_are_no_cluster() throws IOException {
        addMember(new OneKeyStore());
        addMember(new OneKeyStore());

        assertThatThrownBy(() -> ReplicationCheck.run("mine", channels, false))
                .hasMessageStartingWith("mine is not a working cluster: member 2 does not return the value");
    }

    @Test
    void a_lost_put_counts_only_if_the_benchmark_sends_puts() throws IOException {
        OneKeyStore shared = new OneKeyStore();
        addMember(shared);
        addMember(shared);

        ReplicationCheck.run("mine", channels, false);
        assertThatThrownBy(() -> ReplicationCheck.run("mine", channels, true))
                .hasMessageContaining("member 1 does not");
    }
}
