package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.http.ClientMemory;
import dev.binnacle.etcd.rpc.PartChannel;
import dev.binnacle.store.CompactedException;
import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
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
    record Resources(Executor readers, ClientMemory memory, ScheduledExecutorService timer, long partSizeBytes) {}

    private static final class Pending {
        final MessageParts.Part part;
        final ClientMemory.Reservation reservation;

        @Nullable
        ByteBuf bytes;

        Pending(MessageParts.Part part, ClientMemory.Reservation reservation) {
            this.part = part;
            this.reservation = reservation;
        }
    }

    private final Resources resources;
    private final MessageParts parts;
    private final PartChannel channel;
    private final Consumer<Boolean> onEnd;
    private final AtomicLong reservedBytes = new AtomicLong();

    /** The parts that the writer has not got yet, in their order. */
    private final Queue<Pending> pending = new ArrayDeque<>();

    /** Of all parts that have not left this member. */
    private final List<ClientMemory.Reservation> held = new ArrayList<>();

    private int readingCount;
    private long writtenCount;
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
    }

    void start() {
        checkStall(-1);
        proceed();
    }

    private void checkStall(long writtenBefore) {
        long writtenNow = writtenCount;
        if (writtenNow == writtenBefore) {
            abort("no part of it has left this member for five minutes", "the client must read what it has asked for");
        } else if (!hasEnded) {
            stallCheck = later(STALL_MS_MAX, () -> checkStall(writtenNow));
        }
    }

    private Future<?> later(long delayMs, Runnable task) {
        return resources.timer.schedule(() -> channel.eventLoop().execute(task), delayMs, TimeUnit.MILLISECONDS);
    }

    private void proceed() {
        if (hasEnded) {
            return;
        }
        if (readingCount == 0 && (hasFailed || (!parts.hasNext() && held.isEmpty()))) {
            end();
        } else if (!hasFailed && !isWaiting) {
            startReads();
        }
    }

    private void startReads() {
        boolean isRefused = false;
        while (!isRefused && !hasFailed && parts.hasNext() && isNextPartDue()) {
            isRefused = !tryStartRead();
        }
        if (isRefused && held.isEmpty()) {
            isWaiting = true;
            channel.onProgress().run(); // the client is not to blame for this wait
            var unused = later(RETRY_INTERVAL_MS, () -> {
                isWaiting = false;
                proceed();
            });
        }
    }

    private boolean isNextPartDue() {
        int countMax = resources.memory.isScarce() ? SCARCE_PART_COUNT_MAX : PART_COUNT_MAX;
        return held.isEmpty()
                || (held.size() < countMax
                        && reservedBytes.get() + parts.nextSizeBytes() <= countMax * resources.partSizeBytes);
    }

    /** Memory is reserved for each part, so that any number of responses take turns. */
    private boolean tryStartRead() {
        ClientMemory.Reservation reservation = resources.memory.newReservation(
                reservedBytes,
                channel.eventLoop(),
                () -> abort(
                        "its client has not read for 30 s, and other responses need the memory",
                        "the client must read what it has asked for; -Xmx in BINNACLE_JAVA_OPTS sets the memory"));
        if (!reservation.tryAdd(parts.nextSizeBytes())) {
            return false;
        }
        Pending next = new Pending(parts.peek(), reservation);
        try {
            resources.readers.execute(() -> read(next));
        } catch (RejectedExecutionException e) {
            reservation.release();
            return false;
        }
        parts.advance();
        pending.add(next);
        held.add(reservation);
        readingCount++;
        return true;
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
        try {
            channel.eventLoop().execute(() -> {
                readingCount--;
                next.run();
                proceed();
            });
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
        channel.writer().write(bytes, next.part.isLast(), isWritten -> {
            next.reservation.release();
            held.remove(next.reservation);
            held.forEach(ClientMemory.Reservation::renew);
            writtenCount++;
            hasFailed |= !isWritten;
            channel.onProgress().run();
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
        if (!hasFailed && !hasEnded) {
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
            unsent.reservation.release();
            ReferenceCountUtil.release(unsent.bytes);
        }
        onEnd.accept(!hasFailed);
    }
}
