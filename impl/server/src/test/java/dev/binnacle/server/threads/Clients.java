package dev.binnacle.server.threads;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What the clients of these tests do. They all use one key. */
final class Clients {
    private static final byte[] KEY = {'k'};

    /** More than all steps of a schedule take, and less than the timeouts of a request and of a stop. */
    private static final long PATIENCE_MS = 5_000;

    private Clients() {}

    static CompletableFuture<Void> onNewThread(Runnable client) {
        return CompletableFuture.runAsync(client, task -> new Thread(task, "client").start());
    }

    /** Fails if only a timeout could still bring the result, as after a lost wake-up. */
    static <T> T await(String what, CompletionStage<T> result) {
        try {
            return result.toCompletableFuture().get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException e) {
            var failure = new AssertionError("all threads sleep, but " + what + " has not come", e);
            Thread.getAllStackTraces().forEach((thread, stack) -> {
                Exception place = new Exception("the thread " + thread.getName());
                place.setStackTrace(stack);
                failure.addSuppressed(place);
            });
            throw failure;
        } catch (ExecutionException e) {
            throw new AssertionError(what + " has failed: " + e.getCause(), e.getCause());
        }
    }

    /** Completes {@code answer}, and fails if it is called twice. */
    static <T> ResponseCallback<T> callbackOf(CompletableFuture<T> answer) {
        return (value, failure) -> {
            if (!(failure == null
                    ? answer.complete(value)
                    : answer.completeExceptionally(new AssertionError(failure)))) {
                throw new AssertionError("a request was answered twice");
            }
        };
    }

    static TxnOp.Put putOf(String value) {
        return new TxnOp.Put(KEY, value.getBytes(UTF_8), 0, false, false, false);
    }

    static StoreResponse get(View view) {
        return view.range(RangeQuery.single(KEY));
    }

    /** The value, {@code none}, or the name of the error. */
    static String valueIn(StoreResponse response) {
        if (response.result() instanceof Result.Range range) {
            return range.kvs().isEmpty()
                    ? "none"
                    : new String(range.kvs().get(0).value(), UTF_8);
        }
        return ((Result.Refused) response.result()).error().name();
    }
}
