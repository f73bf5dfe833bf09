package dev.binnacle.testing;

import static com.google.protobuf.ByteString.copyFromUtf8;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.testing.server.Poll;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Creates clients of members, and closes them after the test. */
final class Clients implements AfterEachCallback {
    private final List<EtcdClient> open = new CopyOnWriteArrayList<>();

    EtcdClient of(EtcdMember member) {
        return of(member, null);
    }

    EtcdClient of(EtcdMember member, @Nullable SslContext tls) {
        EtcdClient client = new EtcdClient(member.clientUri().getPort(), tls);
        open.add(client);
        return client;
    }

    /** Repeats the put until it succeeds, because a busy machine can cause elections. */
    long put(EtcdMember member, String key, String value) {
        EtcdClient client = of(member);
        return Poll.await("a put", () -> client.put(key, value));
    }

    /** A serializable read of one key. */
    static RangeRequest localRead(String key) {
        return RangeRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setSerializable(true)
                .build();
    }

    static long putWithLease(EtcdClient client, String key, long ttlSeconds) {
        long lease = client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build())
                .getID();
        client.kv()
                .put(PutRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .setLease(lease)
                        .build());
        return lease;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        open.forEach(EtcdClient::close);
    }
}
