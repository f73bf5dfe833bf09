package dev.binnacle.inspect.diagnose;

import com.google.protobuf.ByteString;
import dev.binnacle.diagnosis.ClientTrial;
import dev.binnacle.diagnosis.ClientTrial.TrialOutcome;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Does what a client does, and changes nothing: it lists a prefix that has no keys, and opens a watch of it. */
final class TrialClient {
    private static final ByteString FIRST_KEY = ByteString.copyFromUtf8("/binnacle-diagnose/");
    private static final ByteString END_KEY = ByteString.copyFromUtf8("/binnacle-diagnose0");
    /** A watch reports these errors only as text. */
    private static final Pattern DENIAL = Pattern.compile(
            "permission denied|user name is empty|invalid auth token|authentication failed|revision of auth store is old");

    private TrialClient() {}

    /**
     * Never fails, and completes within the timeout.
     *
     * @param connected completes when the endpoint has answered a call, and fails after the timeout
     */
    static CompletableFuture<ClientTrial> run(
            CompletableFuture<Channel> loggedIn, CompletableFuture<?> connected, int timeoutMs) {
        CompletableFuture<ClientTrial> read = step("read", loggedIn, channel -> read(channel, timeoutMs), timeoutMs);
        CompletableFuture<ClientTrial> watch =
                step("open a watch", loggedIn, channel -> watch(channel, timeoutMs), timeoutMs);
        CompletableFuture<Boolean> isClientPort = connected.handle(
                (answer, failure) -> failure == null || EndpointReader.contactOf(failure) == Contact.SILENT);
        return read.thenCombine(watch, TrialClient::worse)
                .thenCombine(
                        isClientPort,
                        (trial, counts) -> counts || trial.outcome() != TrialOutcome.FAILED ? trial : ClientTrial.NONE);
    }

    private static ClientTrial worse(ClientTrial one, ClientTrial other) {
        return Collections.max(
                List.of(one, other),
                Comparator.comparing((ClientTrial trial) -> trial.outcome() == TrialOutcome.FAILED)
                        .thenComparing(ClientTrial::outcome)
                        .thenComparingDouble(ClientTrial::seconds));
    }

    private static CompletableFuture<ClientTrial> step(
            String name,
            CompletableFuture<Channel> loggedIn,
            Function<Channel, CompletableFuture<String>> call,
            int timeoutMs) {
        long startNs = System.nanoTime();
        return loggedIn.thenCompose(call)
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> EndpointReader.describe(failure, timeoutMs))
                .thenApply(failure ->
                        new ClientTrial(outcomeOf(failure), name, (System.nanoTime() - startNs) / 1e9, failure));
    }

    private static TrialOutcome outcomeOf(String failure) {
        if (failure.isEmpty()) {
            return TrialOutcome.SERVED;
        }
        return DENIAL.matcher(failure).find() ? TrialOutcome.DENIED : TrialOutcome.FAILED;
    }

    private static CompletableFuture<String> read(Channel channel, int timeoutMs) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(FIRST_KEY).setRangeEnd(END_KEY).build();
        return firstResponse(channel, KVGrpc.getRangeMethod(), request, timeoutMs)
                .thenApply(response -> "");
    }

    private static CompletableFuture<String> watch(Channel channel, int timeoutMs) {
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(FIRST_KEY).setRangeEnd(END_KEY))
                .build();
        return firstResponse(channel, WatchGrpc.getWatchMethod(), request, timeoutMs)
                .thenApply(response ->
                        response.getCanceled() ? "the watch was cancelled: " + response.getCancelReason() : "");
    }

    /** A stream ends with its first response. */
    static <Q, R> CompletableFuture<R> firstResponse(
            Channel channel, MethodDescriptor<Q, R> method, Q request, int timeoutMs) {
        CompletableFuture<R> first = new CompletableFuture<>();
        ClientCall<Q, R> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(R response) {
                        first.complete(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        first.completeExceptionally(status.asRuntimeException());
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        boolean isUnary = method.getType().clientSendsOneMessage();
        if (isUnary) {
            call.halfClose();
        }
        return first.orTimeout(timeoutMs, TimeUnit.MILLISECONDS).whenComplete((response, failure) -> {
            if (failure != null || !isUnary) {
                call.cancel("the diagnosis has ended this call", null);
            }
        });
    }
}
