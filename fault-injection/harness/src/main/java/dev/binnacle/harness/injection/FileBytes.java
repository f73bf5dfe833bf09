package dev.binnacle.harness.injection;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/** Damages a file that has data and that nobody has open. Each damage returns words that the file's name can follow. */
public final class FileBytes {
    private static final int TRUNCATIONS_PER_EMPTYING = 4;

    private FileBytes() {}

    /** The length without the preallocated zeros at the end. */
    public static long usedBytes(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
            long end = bytes.byteSize();
            while (end > 0 && bytes.get(ValueLayout.JAVA_BYTE, end - 1) == 0) {
                end--;
            }
            return end;
        }
    }

    /** Flips a bit among so many of the last used bytes. */
    public static String flipBit(Path file, long lastBytes, Random random) throws IOException {
        long end = usedBytes(file);
        long offset = end - 1 - random.nextLong(Math.min(lastBytes, end));
        int bit = random.nextInt(Byte.SIZE);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, end, arena);
            while (bytes.get(ValueLayout.JAVA_BYTE, offset) == 0) {
                offset++; // zeros are often unused space; this ends, since the last used byte is not 0
            }
            byte flipped = (byte) (bytes.get(ValueLayout.JAVA_BYTE, offset) ^ (1 << bit));
            channel.write(ByteBuffer.wrap(new byte[] {flipped}), offset);
            channel.force(false);
        }
        return "flipped bit " + bit + " of byte " + offset + " of ";
    }

    /** Cuts a file off within its data. One file in four is emptied. */
    public static String truncate(Path file, Random random) throws IOException {
        long end = usedBytes(file);
        long length = random.nextInt(TRUNCATIONS_PER_EMPTYING) == 0 ? 0 : random.nextLong(end);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
        return "kept " + length + " of " + end + " bytes of ";
    }
}
