package dev.binnacle.replication.log;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.wal.log.EntryBatch;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * The work of the log's thread, in the order in which it was added. No producer ever waits.
 *
 * <p>The consensus thread encodes its writes into a ring buffer. A write goes by reference instead if it is larger than
 * an eighth of the ring, or if the ring is full because the disk is slow; the core limits the size of the entries that
 * are not yet durable. Tasks of other threads go by reference, too. Each of these notes the last write before it, which
 * gives it its place among the messages of the ring.
 */
public final class WalInbox {
    private static final int WRITE_MESSAGE_TYPE = 1;

    private final RingBuffer ring;
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final WakeupSignal consumerSignal;
    private volatile long addedId; // written by the consensus thread

    // owned by the consumer
    private final EncodedWrite encodedWrite = new EncodedWrite();
    private final MessageHandler messageHandler = this::onMessage;
    private Consumer<LogWrite> writer = write -> {}; // of the current call of drain
    private long handledId;
    private int handledCount;

    private record Task(long afterId, Runnable action) {}

    private record ReferencedWrite(long persistId, @Nullable HardState hardState, EntryBatch entries)
            implements LogWrite {}

    /** @param ringSizeBytes a power of two */
    public WalInbox(int ringSizeBytes, WakeupSignal consumerSignal) {
        this.ring = new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(ringSizeBytes + RingBufferDescriptor.TRAILER_LENGTH)));
        this.consumerSignal = consumerSignal;
    }

    /** Consensus thread only, with ascending persist ids. Returns whether the write went through the ring. */
    boolean addWrite(Output.Persist persist) {
        Invariant.check(persist.persistId() > addedId, "the core hands over its writes in the order of their ids");
        long sizeBytes = EncodedWrite.sizeBytes(persist);
        int start = sizeBytes <= ring.maxMsgLength()
                ? ring.tryClaim(WRITE_MESSAGE_TYPE, (int) sizeBytes)
                : RingBuffer.INSUFFICIENT_CAPACITY;
        boolean isClaimed = start != RingBuffer.INSUFFICIENT_CAPACITY;
        if (isClaimed) {
            EncodedWrite.encode(persist, ring.buffer(), start);
            ring.commit(start);
        } else {
            var write = new ReferencedWrite(persist.persistId(), persist.hardState(), EntryBatch.of(persist.entries()));
            tasks.add(new Task(addedId, () -> handle(write)));
        }
        addedId = persist.persistId();
        consumerSignal.wake();
        return isClaimed;
    }

    /** Any thread. The task runs after the writes that were added before it, and before those that are added later. */
    void addTask(Runnable action) {
        tasks.add(new Task(addedId, action));
        consumerSignal.wake();
    }

    /** Consumer only. Returns how many writes and tasks it has handled, which is little more than {@code countMax}. */
    int drain(Consumer<LogWrite> handler, int countMax) {
        writer = handler;
        handledCount = 0;
        // One read ends at the end of the ring's memory, even if it has found only padding there.
        for (int read = 0; read < 2 && handledCount < countMax; read++) {
            ring.read(messageHandler, countMax - handledCount);
        }
        runDueTasks(countMax);
        return handledCount;
    }

    private void onMessage(int type, MutableDirectBuffer buffer, int start, int length) {
        runDueTasks(Integer.MAX_VALUE); // ends at the first task that was added after this message
        encodedWrite.wrap(buffer, start, length);
        handle(encodedWrite);
        handledCount++;
    }

    private void runDueTasks(int countMax) {
        Task task;
        while (handledCount < countMax && (task = tasks.peek()) != null && task.afterId() <= handledId) {
            tasks.remove();
            task.action().run();
            handledCount++;
        }
    }

    private void handle(LogWrite write) {
        writer.accept(write);
        handledId = write.persistId();
    }
}
