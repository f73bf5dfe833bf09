package dev.binnacle.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis over gRPC. It syncs its log by default. */
public final class Ratis implements Contender {
    private static final int FIRST_PORT = 27100;
    private static final int CALL_TIMEOUT_MS = 60_000;
    private static final RaftGroup GROUP = RaftGroup.valueOf(
            RaftGroupId.valueOf(new UUID(1, 1)),
            IntStream.range(0, MEMBER_COUNT)
                    .mapToObj(member -> RaftPeer.newBuilder()
                            .setId(id(member))
                            .setAddress("127.0.0.1:" + (FIRST_PORT + member))
                            .build())
                    .toList());

    private static RaftPeerId id(int member) {
        return RaftPeerId.valueOf("m" + member);
    }

    private static TimeDuration ms(long durationMs) {
        return TimeDuration.valueOf(durationMs, TimeUnit.MILLISECONDS);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        LibraryMember member = new LibraryMember(arguments);
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(member.directory().toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ms(FAILURE_TIMEOUT_MS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ms(FAILURE_TIMEOUT_MS * 3 / 2));
        // These entries only record the commit index, and each costs a second sync.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(properties, FIRST_PORT + member.number);
        RaftServer.newBuilder()
                .setGroup(GROUP)
                .setServerId(id(member.number))
                .setProperties(properties)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(stateMachineOf(member))
                .build()
                .start();
        Thread.currentThread().join();
    }

    private static BaseStateMachine stateMachineOf(LibraryMember member) {
        return new BaseStateMachine() {
            @Override
            public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
                LogEntryProto entry = transaction.getLogEntry();
                member.apply(entry.getStateMachineLogEntry().getLogData().toByteArray());
                updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
                return CompletableFuture.completedFuture(Message.EMPTY);
            }

            @Override
            public void notifyLeaderReady() {
                member.reportLeadership();
            }
        };
    }

    @Override
    public String name() {
        return "Apache Ratis";
    }

    @Override
    public String release() {
        return LibraryMember.releaseOf(RaftServer.class);
    }

    @Override
    public List<String> command(int member, Path directory) {
        return LibraryMember.command(Ratis.class, member, directory);
    }

    @Override
    public Client connect(int leader) {
        RaftProperties properties = new RaftProperties();
        RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, 4 * Case.IN_FLIGHT_MAX);
        // After the default of 3 s, the client sends all open requests again, which a new cluster cannot catch up with.
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, ms(CALL_TIMEOUT_MS));
        RaftClient client = RaftClient.newBuilder()
                .setProperties(properties)
                .setRaftGroup(GROUP)
                .setLeaderId(id(leader))
                .setRetryPolicy(RetryPolicies.retryForeverWithSleep(ms(10)))
                .build();
        return new Client() {
            @Override
            public void send(byte[] entry, Consumer<Boolean> onEnd) {
                client.async()
                        .send(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                        .whenComplete((reply, failure) -> onEnd.accept(failure == null && reply.isSuccess()));
            }

            @Override
            public void close() throws IOException {
                client.close();
            }
        };
    }
}
