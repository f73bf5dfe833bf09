package dev.binnacle.distribution;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TrustPolicy;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The requests of a {@link TrainingRun}: those that clients send most often, and one of each kind whose first call
 * loads many classes.
 */
final class TrainingRequests implements AutoCloseable {
    private static final int ROUND_COUNT = 100;
    private static final int LIST_COUNT = 20;
    private static final int PUTS_PER_ROUND = 50;
    private static final int UPDATES_PER_ROUND = 30;
    private static final ByteString OBJECT = ByteString.copyFrom(new byte[4000]);
    private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

    private final String httpUrl;
    private final List<ManagedChannel> members;
    private final ManagedChannel withTls;

    /** @param clientPorts of all members; the first member is trained */
    TrainingRequests(List<Integer> clientPorts, int tlsPort, KeyPairFiles keys) throws IOException {
        httpUrl = "http://127.0.0.1:" + clientPorts.get(0);
        members = clientPorts.stream()
                .map(port -> NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .build())
                .toList();
        TlsFiles tls = new TlsFiles(keys, TrustPolicy.ALL_SERVERS); // the certificate was just created for this run
        withTls = NettyChannelBuilder.forAddress("127.0.0.1", tlsPort)
                .sslContext(tls.clientContext(List.of("h2")))
                .build();
    }

    void send() throws IOException, InterruptedException, ExecutionException, StatusException {
        makeLeader(members.get(1));
        sendUpdates(1);
        sendLoad(members.get(0));
        makeLeader(members.get(0));
        sendUpdates(1);
        sendUpdates(UPDATES_PER_ROUND);
        sendLoad(withTls);
        makeLeader(members.get(1));
        sendUpdates(UPDATES_PER_ROUND);
        sendLists();
        makeLeader(members.get(0));
        sendLoad(members.get(0));
        for (String path : List.of("/health", "/livez", "/readyz", "/metrics", "/version")) {
            callHttp(path, "");
        }
        callHttp("/v3/kv/put", "{'key':'Zm9v','value':'YmFy'}");
        callHttp("/v3/kv/range", "{'key':'Zm9v'}");
        callHttp("/v3/watch", "{'create_request':{'key':'Zm9v','start_revision':1}}");
        callHttp("/v3/lease/keepalive", "{'ID':1}");
        callHttp("/v3/kv/compaction", "{'revision':10000,'physical':true}");
        callHttp("/v3/cluster/member/list", "{}");
        callHttp("/v3/auth/user/add", "{'name':'root','password':'training'}");
        callHttp("/v3/auth/user/grant", "{'user':'root','role':'root'}");
        callHttp("/v3/auth/enable", "{}");
        callHttp("/v3/auth/authenticate", "{'name':'root','password':'training'}");
    }

    /** All keys together are so large that the member sends them in parts. */
    private void sendLists() {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/"))
                .setRangeEnd(ByteString.copyFromUtf8("0"))
                .build();
        for (int list = 0; list < LIST_COUNT; list++) {
            var _ = KVGrpc.newBlockingStub(withTls)
                    .withMaxInboundMessageSize(Integer.MAX_VALUE)
                    .range(all);
        }
    }

    private void makeLeader(ManagedChannel target) {
        long targetId = status(target).getHeader().getMemberId();
        for (ManagedChannel member : members) {
            StatusResponse status = status(member);
            if (status.getLeader() == status.getHeader().getMemberId()) {
                MaintenanceGrpc.newBlockingStub(member)
                        .moveLeader(MoveLeaderRequest.newBuilder()
                                .setTargetID(targetId)
                                .build());
                break;
            }
        }
        // Reads fail at a change of the leader. After this write, the trained member knows the new one.
        KVGrpc.newBlockingStub(target).put(put(0));
        KVGrpc.newBlockingStub(members.get(0)).put(put(0));
    }

    private static StatusResponse status(ManagedChannel member) {
        return MaintenanceGrpc.newBlockingStub(member).status(StatusRequest.getDefaultInstance());
    }

    private static void sendLoad(ManagedChannel channel)
            throws InterruptedException, ExecutionException, StatusException {
        KVGrpc.KVFutureStub keyValue = KVGrpc.newFutureStub(channel);
        LeaseGrpc.LeaseFutureStub leases = LeaseGrpc.newFutureStub(channel);
        var watch = WatchGrpc.newBlockingV2Stub(channel).watch();
        var keepAlive = LeaseGrpc.newBlockingV2Stub(channel).leaseKeepAlive();
        watch.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key(0)).setPrevKv(true))
                .build());
        watch.read();
        for (int round = 0; round < ROUND_COUNT; round++) {
            List<ListenableFuture<?>> responses = new ArrayList<>();
            for (int number = 0; number < PUTS_PER_ROUND; number++) {
                responses.add(keyValue.put(put(number * round)));
                responses.add(keyValue.range(
                        RangeRequest.newBuilder().setKey(key(number)).build()));
            }
            responses.add(keyValue.txn(TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder()
                            .setKey(key(-1))
                            .setTarget(Compare.CompareTarget.MOD)
                            .setModRevision(0))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put(-1)))
                    .build()));
            responses.add(keyValue.deleteRange(
                    DeleteRangeRequest.newBuilder().setKey(key(-1)).build()));
            var lease =
                    leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(1).build());
            for (ListenableFuture<?> response : responses) {
                response.get();
            }
            watch.read(); // each round writes its key
            keepAlive.write(LeaseKeepAliveRequest.newBuilder()
                    .setID(lease.get().getID())
                    .build());
            keepAlive.read();
        }
        watch.cancel("done", null);
        keepAlive.cancel("done", null);
    }

    /** As Kubernetes does: large objects are swapped through several members, and watched with previous values. */
    private void sendUpdates(int countPerRound) throws InterruptedException, ExecutionException, StatusException {
        var watch = WatchGrpc.newBlockingV2Stub(withTls).watch();
        watch.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(key(1))
                        .setRangeEnd(ByteString.copyFromUtf8("/registry/pods0"))
                        .setPrevKv(true))
                .build());
        watch.read();
        for (int round = 0; round < ROUND_COUNT; round++) {
            List<ListenableFuture<?>> responses = new ArrayList<>();
            for (int number = 1; number <= countPerRound; number++) {
                KVGrpc.KVFutureStub keyValue = KVGrpc.newFutureStub(
                                (number + round) % 4 == 0 ? members.get(2) : withTls)
                        .withDeadlineAfter(1, TimeUnit.MINUTES);
                responses.add(keyValue.txn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(key(number))
                                .setTarget(Compare.CompareTarget.MOD)
                                .setResult(Compare.CompareResult.NOT_EQUAL)
                                .setModRevision(1))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(put(number).toBuilder().setValue(OBJECT)))
                        .addFailure(RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(key(number))))
                        .build()));
            }
            for (ListenableFuture<?> response : responses) {
                response.get();
            }
            int eventCount = 0;
            while (eventCount < countPerRound) {
                eventCount += Objects.requireNonNull(watch.read()).getEventsCount();
            }
        }
        watch.cancel("done", null);
    }

    private static PutRequest put(int number) {
        return PutRequest.newBuilder().setKey(key(number)).setValue(VALUE).build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("/registry/pods/default/pod-" + number);
    }

    /** @param json with single quotes; empty for a GET */
    private void callHttp(String path, String json) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(httpUrl + path).toURL().openConnection();
        if (!json.isEmpty()) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(path + " returned " + connection.getResponseCode());
        }
        connection.disconnect();
    }

    @Override
    public void close() {
        members.forEach(ManagedChannel::shutdownNow);
        withTls.shutdownNow();
    }
}
