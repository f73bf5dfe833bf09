package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.rpc.PartChannel;
import dev.binnacle.store.CompactedException;
import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one message in parts. Reading threads prepare the next parts while the event loop writes the earlier ones in
 * their order. Owned by the event loop of the connection.
 */
final class PartSender {
    /** A response keeps removed records on disk, so it must not stay for ever. */
    static final long STALL_MS_MAX = TimeUnit.MINUTES.toMillis(5);

    /** A response holds so many parts, or one large value. With fewer, its threads would wait for each other. */
    static final int PART_COUNT_MAX = 8;

    /** The limit while other responses may need the memory. */
    static final int SCARCE_PART_COUNT_MAX = 2;

    private static final Logger LOG = LoggerFactory.getLogger(PartSender.class);
    private static final long RETRY_INTERVAL_MS = 10;

    /** What all senders share. */
    record Resources(
            Function<ClientConnection, Executor> readers,
            ClientMemory memory,
            ScheduledExecutorService timer,

            long partSizeBytes) {}

    private static final class Pending {
        final MessageParts.Part part;
        final long sizeBytes;

        @Nullable
        ByteBuf bytes;

        Pending(MessageParts.Part part, long sizeBytes) {
            this.part = part;
            this.sizeBytes = sizeBytes;
        }
    }

    private final Resources resources;
    private final MessageParts parts;
    private final PartChannel channel;

    private final Consumer<Boolean> onEnd;

    /** Of all parts that have not left this member. */
    private final Reservation memory;

    /** The parts that the writer has not got yet, in their order. */
    private final Queue<Pending> pending = new ArrayDeque<>();

    private int readingCount;
    private int unreadCount;
    private boolean isWaiting;
    private boolean hasFailed;
    private boolean hasEnded;
    private @Nullable Future<?> stallCheck;

    /** @param onEnd gets whether the message is complete; it runs once, when no thread reads any more */
    PartSender(Resources resources, MessageParts parts, PartChannel channel, Consumer<Boolean> onEnd) {
        this.resources = resources;
        this.parts = parts;
        this.channel = channel;

        this.onEnd = onEnd;
        this.memory = channel.memory()
                .extendInto(
                        resources.memory,
                        () -> abort(
                                "its client does not read, and other responses need the memory",
                                "the client must read what it has asked for; -Xmx in BINNACLE_JAVA_OPTS sets the memory"));
    }

    void start() {
        checkStall();
        proceed();
    }

    private void checkStall() {
        if (memory.hasWaitedForClient(Duration.ofMillis(STALL_MS_MAX))) {
            abort("no part of it has left this member for five minutes", "the client must read what it has asked for");
        } else if (!hasEnded) {
            stallCheck = later(STALL_MS_MAX, this::checkStall);
        }
    }

    private Future<?> later(long delayMs, Runnable task) {
        return resources.timer.schedule(() -> channel.eventLoop().execute(task), delayMs, TimeUnit.MILLISECONDS);
    }

    private void proceed() {
        if (hasEnded) {
            return;
        }
        hasFailed |= parts.hasNext() && memory.isAbandoned();
        while (!hasFailed && !isWaiting && parts.hasNext() && isNextPartDue() && memory.tryAdd(parts.nextSizeBytes())) {
            startRead();
        }
        if (readingCount > 0 || unreadCount > 0 || isWaiting || (!hasFailed && !pending.isEmpty())) {
            return;
        }
        if (hasFailed || !parts.hasNext()) {
            end();
        } else {
            isWaiting = true;
            memory.await(parts.nextSizeBytes(), isReserved -> onEventLoop(() -> onMemory(isReserved), () -> {}));
        }
    }

    private boolean isNextPartDue() {
        int countMax = resources.memory.isScarce() ? SCARCE_PART_COUNT_MAX : PART_COUNT_MAX;
        int heldCount = pending.size() + unreadCount;
        return heldCount == 0
                || (heldCount < countMax
                        && memory.sizeBytes() + parts.nextSizeBytes() <= countMax * resources.partSizeBytes);
    }

    private void onMemory(boolean isReserved) {
        isWaiting = false;
        if (isReserved) {
            startRead();
        } else {
            retryLater();
        }
    }

    private void retryLater() {
        isWaiting = true;
        var _ = later(RETRY_INTERVAL_MS, () -> {
            isWaiting = false;
            proceed();
        });
    }

    /** Memory is reserved for each part, so that any number of responses take turns. */
    private void startRead() {
        Pending next = new Pending(parts.peek(), parts.nextSizeBytes());
        try {
            resources.readers.apply(memory.connection()).execute(() -> read(next));
        } catch (RejectedExecutionException e) {
            memory.release(next.sizeBytes);
            retryLater();
            return;
        }
        parts.advance();
        pending.add(next);
        readingCount++;
    }

    /** On a reading thread. */
    private void read(Pending target) {
        try {
            ByteBuf bytes = target.part.read();
            afterRead(() -> onRead(target, bytes), bytes::release);
        } catch (IOException | RuntimeException | Error e) {
            afterRead(() -> abort(e), () -> {});
        }
    }

    private void afterRead(Runnable next, Runnable ifStopped) {
        onEventLoop(
                () -> {
                    readingCount--;
                    next.run();
                },
                ifStopped);
    }

    private void onEventLoop(Runnable next, Runnable ifStopped) {
        try {
            channel.eventLoop()
                    .execute(() -> channel.turn().execute(() -> {
                        next.run();
                        proceed();
                    }));
        } catch (RejectedExecutionException e) {
            ifStopped.run(); // the member stops, and its database closes the records
        }
    }

    private void onRead(Pending target, ByteBuf bytes) {
        target.bytes = bytes;
        Pending first = pending.peek();
        while (!hasFailed && first != null && first.bytes != null) {
            write(pending.remove(), first.bytes);
            first = pending.peek();
        }
    }

    private void write(Pending next, ByteBuf bytes) {
        if (unreadCount++ == 0) {
            memory.setWaitingForClient(true);
        }
        channel.writer().write(bytes, next.part.isLast(), isWritten -> {
            memory.release(next.sizeBytes);
            memory.setWaitingForClient(--unreadCount > 0);
            hasFailed |= !isWritten;
            proceed();
        });
    }

    private void abort(Throwable failure) {
        if (failure instanceof CompactedException) {
            abort("a compaction has removed a record that the member had no memory to keep", "repeat the request");
        } else if (!hasFailed) {
            LOG.error("cannot read the response of {}", channel.description(), failure);
            abort("a record could not be read", "see the previous line");
        }
    }

    private void abort(String cause, String remedy) {
        if (!hasEnded) {
            hasFailed = true;
            LOG.warn("ended a large response of {}: {} ({})", channel.description(), cause, remedy);
            channel.writer().reset();
            proceed();
        }
    }

    private void end() {
        hasEnded = true;
        if (stallCheck != null) {
            stallCheck.cancel(false);
        }
        for (Pending unsent = pending.poll(); unsent != null; unsent = pending.poll()) {

            ReferenceCountUtil.release(unsent.bytes);
        }
        memory.close();
        onEnd.accept(!hasFailed);
    }
}
