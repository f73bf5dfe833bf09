package dev.binnacle.system.lies;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A proxy before a correct member. It forwards the calls of the first session, and answers the same calls of each later
 * session with the responses of the first, so that every lie starts from the same empty store.
 */
final class LyingProxy implements AutoCloseable {
    private static final int POLLS_MAX = 600;

    private record Answer(String method, List<Message> responses, Status status) {}

    private final Channel member;
    private final Server server;

    // guarded by this
    private final List<Answer> answers = new ArrayList<>();
    private BiFunction<String, Message, Message> lie = (method, response) -> response;
    private int nextCall;

    LyingProxy(Channel member) throws IOException {
        this.member = member;
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        for (var descriptor : List.of(
                KVGrpc.getServiceDescriptor(), LeaseGrpc.getServiceDescriptor(), WatchGrpc.getServiceDescriptor())) {
            ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor);
            descriptor.getMethods().forEach(method -> serve(service, method));
            builder.addService(service.build());
        }
        this.server = builder.build().start();
    }

    int port() {
        return server.getPort();
    }

    /** @param newLie changes a response of a method, or throws the refusal to send instead */
    synchronized void startSession(BiFunction<String, Message, Message> newLie) {
        lie = newLie;
        nextCall = 0;
    }

    /** Whether the lie changes any response of a session. */
    synchronized boolean isAffectedBy(Lie candidate) {
        return answers.stream()
                .anyMatch(answer -> answer.responses.stream()
                        .anyMatch(response ->
                                !candidate.apply(answer.method, response).equals(response)));
    }

    private <Q, R> void serve(ServerServiceDefinition.Builder service, MethodDescriptor<Q, R> method) {
        service.addMethod(
                method,
                ServerCalls.asyncBidiStreamingCall(client -> observer(request -> answer(method, request, client))));
    }

    @SuppressWarnings("unchecked") // a lie keeps the type of the response
    private synchronized <Q, R> void answer(MethodDescriptor<Q, R> method, Q request, StreamObserver<R> client) {
        if (nextCall == answers.size()) {
            answers.add(forward(method, request));
        }
        Answer answer = answers.get(nextCall++);
        try {
            answer.responses.forEach(response -> client.onNext((R) lie.apply(answer.method, response)));
            if (answer.status.isOk()) {
                client.onCompleted();
            } else {
                client.onError(answer.status.asRuntimeException());
            }
        } catch (StatusRuntimeException refusal) {
            client.onError(refusal);
        }
    }

    private <Q, R> Answer forward(MethodDescriptor<Q, R> method, Q request) {
        String name = method.getFullMethodName().replaceFirst(".*\\.", "");
        try {
            return new Answer(
                    name,
                    request instanceof WatchRequest create
                            ? watch(create)
                            : List.of((Message)
                                    ClientCalls.blockingUnaryCall(member, method, CallOptions.DEFAULT, request)),
                    Status.OK);
        } catch (StatusRuntimeException e) {
            return new Answer(name, List.of(), e.getStatus());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the responses up to a progress notification, which a member sends only once the watch has caught up. */
    private List<Message> watch(WatchRequest create) throws InterruptedException {
        BlockingQueue<WatchResponse> received = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(member).watch(observer(received::add));
        requests.onNext(create);
        List<Message> responses = new ArrayList<>();
        for (int poll = 0; poll < POLLS_MAX; poll++) {
            WatchResponse next = received.poll(100, TimeUnit.MILLISECONDS);
            if (next != null) {
                responses.add(next);
                if (next.getCanceled() || (!next.getCreated() && next.getEventsCount() == 0)) {
                    requests.onError(Status.CANCELLED.asException());
                    return responses;
                }
            } else if (responses.size() > 1) {
                requests.onNext(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
            }
        }
        throw new AssertionError("the watch did not catch up: " + responses);
    }

    private static <T> StreamObserver<T> observer(Consumer<T> onMessage) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T message) {
                onMessage.accept(message);
            }

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
