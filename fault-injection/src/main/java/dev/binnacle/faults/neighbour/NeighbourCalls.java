package dev.binnacle.faults.neighbour;

import dev.binnacle.faults.client.Endpoint;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The connections and calls of a generated client. One thread makes the calls. The responses arrive on a thread of
 * their own, so that those of the well-behaved client do not wait behind them.
 */
final class NeighbourCalls implements AutoCloseable {
    private static final long POLL_NS = 1_000_000;
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int REASONS_MAX = 5;
    private static final String LATE = "no response in time";
    /** A larger response is dropped unparsed, which leaves the processors to the members. */
    private static final int PARSED_BYTES_MAX = 8 << 10;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("neighbour", true), NioIoHandler.newFactory());
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<ClientCall<?, ?>> lastingCalls = new ArrayList<>();
    private final AtomicInteger awaitedCount = new AtomicInteger();
    private final AtomicLong responseCount = new AtomicLong();
    private final Map<String, Long> refusals = new ConcurrentSkipListMap<>();
    private final Set<String> unfinishedSteps = new LinkedHashSet<>();
    private final long stepNsMax;
    private final BooleanSupplier isMemberRunning;
    private String step = "";
    private long stepStartNs;
    private volatile boolean isClosed;

    NeighbourCalls(long stepNsMax, BooleanSupplier isMemberRunning) {
        this.isMemberRunning = isMemberRunning;
        this.stepNsMax = stepNsMax;
    }

    /** It connects with its first call. */
    void addConnection(Endpoint endpoint) {
        channels.add(NettyChannelBuilder.forAddress(new InetSocketAddress(endpoint.host(), endpoint.port()))
                .usePlaintext()
                .disableRetry()
                .directExecutor()
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build());
    }

    /** Runs the step, and waits for the responses to what it has sent. */
    void step(String name, Runnable action) {
        if (!isMemberRunning.getAsBoolean()) {
            return;
        }
        step = name;
        stepStartNs = System.nanoTime();
        action.run();
        awaitFewerThan(1);
    }

    /** Returns false if the time of the step is over. */
    boolean await(BooleanSupplier condition) {
        while (System.nanoTime() - stepStartNs < stepNsMax) {
            if (condition.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        unfinishedSteps.add(step);
        return false;
    }

    boolean awaitFewerThan(int openCount) {
        return await(() -> awaitedCount.get() < openCount);
    }

    void pause(long durationNs) {
        long startNs = System.nanoTime();
        await(() -> System.nanoTime() - startNs >= durationNs);
    }

    /** Waits until no response has arrived for this time. */
    void awaitSilence(long durationNs) {
        await(() -> {
            long before = responseCount.get();
            pause(durationNs);
            return responseCount.get() == before;
        });
    }

    /** Sends a request whose response the step waits for. */
    <Q, R> void send(int connection, MethodDescriptor<Q, R> method, Q request, Consumer<R> onResponse) {
        awaitedCount.incrementAndGet();
        ClientCall<Q, R> call = start(
                connection,
                method,
                CallOptions.DEFAULT.withDeadlineAfter(stepNsMax, TimeUnit.NANOSECONDS),
                onResponse,
                awaitedCount::decrementAndGet);
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
    }

    /** Starts a call that reads only the responses that the caller requests, and lasts until {@link #close}. */
    <Q, R> ClientCall<Q, R> open(
            int connection, MethodDescriptor<Q, R> method, Consumer<R> onResponse, Runnable onEnd) {
        ClientCall<Q, R> call = start(connection, method, CallOptions.DEFAULT, onResponse, onEnd);
        lastingCalls.add(call);
        return call;
    }

    private <Q, R> ClientCall<Q, R> start(
            int connection,
            MethodDescriptor<Q, R> method,
            CallOptions options,
            Consumer<R> onResponse,
            Runnable onEnd) {
        ClientCall<Q, R> call = channels.get(connection % channels.size())
                .newCall(
                        method.toBuilder()
                                .setResponseMarshaller(new SmallResponses<>(method.getResponseMarshaller()))
                                .build(),
                        options);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(R response) {
                        responseCount.incrementAndGet();
                        onResponse.accept(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!status.isOk() && status.getCode() != Status.Code.CANCELLED && !isClosed) {
                            countRefusal(
                                    status.getCode() == Status.Code.DEADLINE_EXCEEDED
                                            ? LATE
                                            : String.valueOf(status.getDescription()));
                        }
                        onEnd.run();
                    }
                },
                new Metadata());
        return call;
    }

    void countRefusal(String reason) {
        refusals.merge(
                refusals.size() < REASONS_MAX || refusals.containsKey(reason) ? reason : "other reasons",
                1L,
                Long::sum);
    }

    Set<String> refusalReasons() {
        Set<String> reasons = new LinkedHashSet<>(refusals.keySet());
        reasons.remove(LATE);
        return reasons;
    }

    boolean hasEndedInTime() {
        return unfinishedSteps.isEmpty() && !refusals.containsKey(LATE);
    }

    /** Sentences on what the member has let the client do. */
    List<String> describe() {
        List<String> sentences = new ArrayList<>();
        refusals.forEach((reason, count) -> sentences.add("The neighbour was refused " + count + " times: " + reason));
        if (!unfinishedSteps.isEmpty()) {
            sentences.add("The time limit has ended these steps: " + String.join(", ", unfinishedSteps) + ".");
        }
        return sentences;
    }

    @Override
    public void close() {
        isClosed = true;
        channels.forEach(ManagedChannel::shutdownNow);
        lastingCalls.forEach(call -> call.cancel("the client has left", null)); // releases their buffers
        step("disconnect", () -> await(() -> channels.stream().allMatch(ManagedChannel::isTerminated)));
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    /** Gives an empty message in place of a large one. */
    private record SmallResponses<R>(MethodDescriptor.Marshaller<R> whole) implements MethodDescriptor.Marshaller<R> {
        @Override
        public InputStream stream(R response) {
            return whole.stream(response);
        }

        @Override
        public R parse(InputStream bytes) {
            try {
                return whole.parse(bytes.available() <= PARSED_BYTES_MAX ? bytes : InputStream.nullInputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
