package dev.binnacle.system.e2e.clients;

import com.google.protobuf.Message;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A client that takes requests as text, and reads only when it is told to. It administers, fills a member's memory,
 * and shows that a refusal has happened which the real clients hide.
 */
final class PlainClient extends EtcdClient {
    /** Small, so that an unread response stays in the member. */
    private static final int WINDOW_BYTES = 16 << 10;

    private final Map<String, String> headers = new HashMap<>();

    PlainClient(int port) {
        super(connectionTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null)
                .directExecutor()
                .flowControlWindow(WINDOW_BYTES));
    }

    PlainClient withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    PlainClient logIn(String user) {
        useToken(tokenOf(user, user, Waits.PATIENCE.toMillis()));
        return this;
    }

    /** Each user's password is its name. */
    static String credentialsOf(String user) {
        return "name: '" + user + "' password: '" + user + "'";
    }

    <R> R call(MethodDescriptor<? extends Message, R> method, String fields) throws Exception {
        return call(new Request<>(method, fields));
    }

    <R> R call(Request<R> request) throws Exception {
        Call<R> call = start(request);
        Optional<R> response = call.next();
        if (response.isEmpty()) {
            throw call.status.get().asRuntimeException();
        }
        return response.get();
    }

    /** Reads no response yet. */
    <R> Call<R> start(Request<R> request) throws IOException {
        Call<R> call = open(request.method());
        call.send(request);
        if (request.method().getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        return call;
    }

    @SuppressWarnings("unchecked") // a request builds the message of its own method
    <R> Call<R> open(MethodDescriptor<? extends Message, R> method) {
        Metadata metadata = new Metadata();
        headers.forEach((name, value) -> metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        Call<R> call = new Call<>(channel().newCall((MethodDescriptor<Message, R>) method, CallOptions.DEFAULT));
        call.call.start(call, metadata);
        return call;
    }

    static final class Call<R> extends ClientCall.Listener<R> {
        private final ClientCall<Message, R> call;
        private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status> status = new CompletableFuture<>();

        private Call(ClientCall<Message, R> call) {
            this.call = call;
        }

        void send(Request<R> request) throws IOException {
            call.sendMessage(request.message());
        }

        void halfClose() {
            call.halfClose();
        }

        /** Empty at the end of the call. */
        Optional<R> next() throws InterruptedException {
            call.request(1);
            return Objects.requireNonNull(
                    responses.poll(Waits.PATIENCE.toSeconds(), TimeUnit.SECONDS), "the member does not answer");
        }

        void readAll() {
            call.request(Integer.MAX_VALUE);
        }

        boolean hasEnded() {
            return status.isDone();
        }

        /** Fails the case unless the call ends as this entry says. */
        void requireEnd(Refusal refusal, String textPattern) throws Exception {
            readAll();
            Waits.until("a plain call ends with " + refusal.label(), this::hasEnded);
            Status actual = status.get();
            if (!refusal.codes().contains(actual.getCode())
                    || !Pattern.compile(textPattern).matcher(actual.toString()).find()) {
                throw new IllegalStateException(
                        "a plain call has not ended with " + refusal.label() + ", but with " + actual);
            }
        }

        @Override
        public void onMessage(R response) {
            responses.add(Optional.of(response));
        }

        @Override
        public void onClose(Status end, Metadata trailers) {
            status.complete(end);
            responses.add(Optional.empty());
        }
    }
}
