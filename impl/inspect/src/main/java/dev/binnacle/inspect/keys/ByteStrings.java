package dev.binnacle.inspect.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Numbers distinct byte strings from 0 on. Each needs about 25 bytes of memory and its own length. */
final class ByteStrings {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int CAPACITY_MIN = 1024;

    /** Chunks with the bytes; a start is the number of the chunk and the offset in it. */
    private final List<byte[]> chunks = new ArrayList<>();

    private int chunkUsedBytes = CHUNK_BYTES;
    private int count;
    /** Open hash table of numbers plus 1; its size is a power of two. */
    private int[] slots = new int[2 * CAPACITY_MIN];

    private int[] hashes = new int[CAPACITY_MIN];
    private long[] starts = new long[CAPACITY_MIN];
    private int[] sizes = new int[CAPACITY_MIN];

    /** The number of the first {@code sizeBytes} of {@code bytes}; the next free one if they are new. */
    int numberOf(byte[] bytes, int sizeBytes) {
        int hash = hash(bytes, sizeBytes);
        int slot = hash >>> 1 & slots.length - 1;
        while (slots[slot] != 0) {
            int found = slots[slot] - 1;
            if (hashes[found] == hash && equals(found, bytes, sizeBytes)) {
                return found;
            }
            slot = slot + 1 & slots.length - 1;
        }
        if (count == hashes.length) {
            int capacity = count + count / 2;
            hashes = Arrays.copyOf(hashes, capacity);
            starts = Arrays.copyOf(starts, capacity);
            sizes = Arrays.copyOf(sizes, capacity);
        }
        slots[slot] = count + 1;
        hashes[count] = hash;
        sizes[count] = sizeBytes;
        starts[count] = store(bytes, sizeBytes);
        count++;
        if (count > slots.length / 4 * 3) {
            rehash();
        }
        return count - 1;
    }

    private static int hash(byte[] bytes, int sizeBytes) {
        int hash = 1;
        for (int index = 0; index < sizeBytes; index++) {
            hash = 31 * hash + bytes[index];
        }
        return hash * 0x9E3779B9;
    }

    private boolean equals(int number, byte[] bytes, int sizeBytes) {
        int offset = (int) starts[number];
        return sizes[number] == sizeBytes
                && Arrays.equals(chunk(number), offset, offset + sizeBytes, bytes, 0, sizeBytes);
    }

    private byte[] chunk(int number) {
        return chunks.get((int) (starts[number] >>> Integer.SIZE));
    }

    private long store(byte[] bytes, int sizeBytes) {
        if (chunks.isEmpty() || sizeBytes > CHUNK_BYTES - chunkUsedBytes) {
            chunks.add(new byte[Math.max(CHUNK_BYTES, sizeBytes)]);
            chunkUsedBytes = 0;
        }
        int offset = chunkUsedBytes;
        System.arraycopy(bytes, 0, chunks.getLast(), offset, sizeBytes);
        chunkUsedBytes = Math.min(CHUNK_BYTES, offset + sizeBytes);
        return (long) (chunks.size() - 1) << Integer.SIZE | offset;
    }

    private void rehash() {
        slots = new int[2 * slots.length];
        for (int number = 0; number < count; number++) {
            int slot = hashes[number] >>> 1 & slots.length - 1;
            while (slots[slot] != 0) {
                slot = slot + 1 & slots.length - 1;
            }
            slots[slot] = number + 1;
        }
    }

    int count() {
        return count;
    }

    byte[] get(int number) {
        int offset = (int) starts[number];
        return Arrays.copyOfRange(chunk(number), offset, offset + sizes[number]);
    }

    String text(int number) {
        return new String(chunk(number), (int) starts[number], sizes[number], UTF_8);
    }

    /** All numbers, in the unsigned order of the bytes. */
    int[] sorted() {
        return IntStream.range(0, count)
                .boxed()
                .sorted(this::compare)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private int compare(int one, int other) {
        int offset = (int) starts[one];
        int otherOffset = (int) starts[other];
        return Arrays.compareUnsigned(
                chunk(one), offset, offset + sizes[one], chunk(other), otherOffset, otherOffset + sizes[other]);
    }
}
