package dev.binnacle.cluster;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.AuthenticateResponse;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.local.MemberSpec;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Answers reads, logins and {@code Status} as a test tells it to. */
final class FakeMember implements RunningMember {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** Each of the next reads fails with one of these. */
    final Queue<Status> readFailures = new ConcurrentLinkedQueue<>();

    /** The next answers to {@code Status}; the last one stays. */
    final Queue<StatusResponse> statuses = new ConcurrentLinkedQueue<>();

    /** Empty while authentication is off. The password is also the token. */
    volatile String rootPassword = "";

    private final Server server;

    FakeMember(MemberSpec spec) throws IOException {
        server = NettyServerBuilder.forAddress(spec.clientAddress())
                .addService(ServerInterceptors.intercept(new Keys(), new TokenCheck()))
                .addService(ServerInterceptors.intercept(new Maintenance(), new TokenCheck()))
                .addService(new Logins())
                .build()
                .start();
    }

    static StatusResponse status(long id, long leaderId, long term) {
        return StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setMemberId(id))
                .setLeader(leaderId)
                .setRaftTerm(term)
                .build();
    }

    @Override
    public boolean isAlive() {
        return !server.isShutdown();
    }

    @Override
    public void kill() {
        server.shutdownNow();
    }

    @Override
    public String recentLog() {
        return "the last line";
    }

    private static <R> void answer(StreamObserver<R> call, R response) {
        call.onNext(response);
        call.onCompleted();
    }

    private final class Keys extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> call) {
            Status failure = request.getSerializable() ? null : readFailures.poll();
            if (failure == null) {
                answer(call, RangeResponse.getDefaultInstance());
            } else {
                call.onError(failure.asException());
            }
        }
    }

    private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> call) {
            answer(call, statuses.size() > 1 ? statuses.remove() : statuses.element());
        }
    }

    private final class Logins extends AuthGrpc.AuthImplBase {
        @Override
        public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> call) {
            if (request.getPassword().equals(rootPassword)) {
                answer(
                        call,
                        AuthenticateResponse.newBuilder().setToken(rootPassword).build());
            } else {
                call.onError(Status.INVALID_ARGUMENT
                        .withDescription("authentication failed")
                        .asException());
            }
        }
    }

    private final class TokenCheck implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            if (rootPassword.isEmpty() || rootPassword.equals(headers.get(TOKEN))) {
                return next.startCall(call, headers);
            }
            call.close(Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }
}
