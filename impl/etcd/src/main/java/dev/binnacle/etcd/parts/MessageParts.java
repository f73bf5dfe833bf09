package dev.binnacle.etcd.parts;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/** Cuts an encoded message into parts. One thread at a time may use it. */
final class MessageParts {
    /** Bounds the objects that the reading of one part creates for small keys. */
    private static final int ITEM_COUNT_MAX = 1024;

    private final List<Section> sections;
    private final long partSizeBytes;
    private final UnaryOperator<ByteBuf> lastStep;
    private Place start = new Place(0, 0);
    private Place end = start;
    private long nextSizeBytes;

    private record Place(int section, int item) {}

    /**
     * @param partSizeBytes a part is larger only if it has a single large item
     * @param lastStep takes over each encoded part on the thread that has read it, and returns what is sent
     */
    MessageParts(List<Section> sections, long partSizeBytes, UnaryOperator<ByteBuf> lastStep) {
        this.lastStep = lastStep;
        this.sections = sections;
        this.partSizeBytes = partSizeBytes;
        advance();
    }

    void advance() {
        start = end;
        nextSizeBytes = 0;
        int section = start.section;
        int item = start.item;
        for (int itemCount = 0; section < sections.size(); itemCount++) {
            long itemBytes = sections.get(section).sizeBytesMax(item);
            boolean isFull = itemCount >= ITEM_COUNT_MAX || nextSizeBytes + itemBytes > partSizeBytes;
            if (isFull && nextSizeBytes > 0 && itemBytes > 0) {
                break;
            }
            nextSizeBytes += itemBytes;
            if (++item == sections.get(section).count()) {
                section++;
                item = 0;
            }
        }
        end = new Place(section, item);
    }

    boolean hasNext() {
        return start.section < sections.size();
    }

    /** The memory that the bytes of the next part take. */
    long nextSizeBytes() {
        return nextSizeBytes;
    }

    /** The next part, which stays the next one until {@link #advance}. */
    Part peek() {
        return new Part(start, end, nextSizeBytes);
    }

    /** Several parts of a message may be read at once, by any threads. */
    final class Part {
        private final Place first;
        private final Place afterLast;
        private final long sizeBytes;

        private Part(Place first, Place afterLast, long sizeBytes) {
            this.first = first;
            this.afterLast = afterLast;
            this.sizeBytes = sizeBytes;
        }

        boolean isLast() {
            return afterLast.section == sections.size();
        }

        /** Reads and encodes the part. The caller releases the buffer. */
        ByteBuf read() throws IOException {
            ByteBuf bytes = PartBuffers.allocate(Math.toIntExact(sizeBytes));
            try {
                for (int index = first.section; index <= afterLast.section && index < sections.size(); index++) {
                    int from = index == first.section ? first.item : 0;
                    int to = index == afterLast.section
                            ? afterLast.item
                            : sections.get(index).count();
                    if (from < to) {
                        sections.get(index).write(from, to, bytes);
                    }
                }
            } catch (IOException | RuntimeException | Error e) {
                bytes.release();
                throw e;
            }
            return lastStep.apply(bytes);
        }
    }
}
