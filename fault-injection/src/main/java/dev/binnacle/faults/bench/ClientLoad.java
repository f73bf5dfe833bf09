package dev.binnacle.faults.bench;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of operations through a general gRPC client, for what {@link LoadDriver} cannot send: requests that
 * depend on responses, streams, and large values. The first failed operation ends the load with an exception.
 */
final class ClientLoad {
    private static final long TIMEOUT_MINUTES = 30;

    /** Starts the operation with a number; a client has one operation at a time. */
    @FunctionalInterface
    interface RequestSender {
        CompletableFuture<?> send(int client, long number);
    }

    private final RequestSender requests;
    private final LongPredicate isDue;
    private final long fromNs;
    private final AtomicLong nextNumber = new AtomicLong();
    private final AtomicLong completedCount = new AtomicLong();
    private final Histogram latenciesUs = new ConcurrentHistogram(LoadDriver.LATENCY_MAX_US, 3);

    private ClientLoad(RequestSender requests, LongPredicate isDue, long warmUpNs) {
        this.requests = requests;
        this.isDue = isDue;
        this.fromNs = System.nanoTime() + warmUpNs;
    }

    static CaseRecorder.Load timed(int clientCount, RequestSender requests) {
        return (warmUpNs, measureNs) -> {
            long endNs = System.nanoTime() + warmUpNs + measureNs;
            return new ClientLoad(requests, number -> System.nanoTime() - endNs < 0, warmUpNs).run(clientCount);
        };
    }

    /**
     * Starts operations at a fixed rate, with the clients in turn. Latency counts from the time at which one is due.
     */
    static CaseRecorder.Load paced(int clientCount, int perSecond, RequestSender requests) {
        return (warmUpNs, measureNs) -> {
            long count = (warmUpNs + measureNs) * perSecond / TimeUnit.SECONDS.toNanos(1);
            return new ClientLoad(requests, number -> number < count, warmUpNs).runPaced(clientCount, perSecond);
        };
    }

    /** As {@link #paced}, until a task has ended. */
    static LoadResult pacedDuring(Future<?> task, int clientCount, int perSecond, RequestSender requests)
            throws IOException, InterruptedException {
        return new ClientLoad(requests, number -> !task.isDone(), 0).runPaced(clientCount, perSecond);
    }

    private LoadResult runPaced(int clientCount, int perSecond) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (int number = 0; isDue.test(number); number++) {
            long dueNs = startNs + TimeUnit.SECONDS.toNanos(number) / perSecond;
            while (dueNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            ends.add(requests.send(number % clientCount, number).thenRun(() -> record(dueNs)));
        }
        return await(ends.toArray(CompletableFuture<?>[]::new));
    }

    /** Runs the operations with the numbers below {@code count}. */
    static LoadResult runCounted(int clientCount, long count, RequestSender requests)
            throws IOException, InterruptedException {
        return new ClientLoad(requests, number -> number < count, 0).run(clientCount);
    }

    /** Calls a unary method of an asynchronous client. */
    static <Q, R> CompletableFuture<R> call(BiConsumer<Q, StreamObserver<R>> method, Q request) {
        CompletableFuture<R> response = new CompletableFuture<>();
        method.accept(request, observer(response::complete, response::completeExceptionally));
        return response;
    }

    static <R> StreamObserver<R> observer(Consumer<R> onResponse, Consumer<Throwable> onFailure) {
        return new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                onResponse.accept(response);
            }

            @Override
            public void onError(Throwable failure) {
                onFailure.accept(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    private LoadResult run(int clientCount) throws IOException, InterruptedException {
        CompletableFuture<?>[] ends = new CompletableFuture<?>[clientCount];
        for (int client = 0; client < clientCount; client++) {
            ends[client] = new CompletableFuture<>();
            sendNext(client, ends[client]);
        }
        return await(ends);
    }

    private void record(long startNs) {
        long nowNs = System.nanoTime();
        completedCount.incrementAndGet();
        if (nowNs - fromNs >= 0) {
            latenciesUs.recordValue(Math.min(LoadDriver.LATENCY_MAX_US, (nowNs - startNs) / 1000));
        }
    }

    private LoadResult await(CompletableFuture<?>[] ends) throws IOException, InterruptedException {
        try {
            CompletableFuture.allOf(ends).get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("a request of the benchmark failed: " + e, e);
        }
        return new LoadResult(
                latenciesUs, latenciesUs.getTotalCount(), 0, System.nanoTime() - fromNs, completedCount.get());
    }

    private void sendNext(int client, CompletableFuture<?> end) {
        long number = nextNumber.getAndIncrement();
        if (!isDue.test(number)) {
            end.complete(null);
            return;
        }
        long startNs = System.nanoTime();
        var _ = requests.send(client, number)
                .thenRun(() -> {
                    record(startNs);
                    sendNext(client, end);
                })
                .exceptionally(failure -> {
                    end.completeExceptionally(failure);
                    return null;
                });
    }
}
