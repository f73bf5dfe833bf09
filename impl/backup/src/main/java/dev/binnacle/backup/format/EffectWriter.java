package dev.binnacle.backup.format;

import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes a base or a file of changes, of any size. Whenever it has enough effects, it writes them as a part. The file
 * itself comes last, and has {@code partsIndex:8 | partsId:8 | partCount:4} and the remaining effects.
 */
public final class EffectWriter implements EffectVisitor {
    static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private final TimelineFolder folder;
    private final RandomGenerator random;
    private final int partBytes;
    private final PartFolder parts;
    private final EffectCodec codec;
    private int partCount;
    private long writtenBytes;

    /**
     * @param partsIndex at least the index of the finished file, so that retention keeps the parts as long as the file
     * @param buffer is used until the file is finished or discarded, and then free for the next one
     */
    public EffectWriter(
            TimelineFolder folder, long partsIndex, int partBytes, EffectCodec buffer, RandomGenerator random) {
        this.folder = folder;
        this.random = random;
        this.partBytes = partBytes;
        this.parts = new PartFolder(partsIndex, random.nextLong());
        this.codec = buffer;
        codec.take();
    }

    @Override
    public void onRecord(int sub, MvccKeyValue record) throws IOException {
        writePartIfFull();
        codec.onRecord(sub, record);
    }

    @Override
    public void onTableChange(TableChange change) throws IOException {
        writePartIfFull();
        codec.onTableChange(change);
    }

    @Override
    public void onPoint(Point point) {
        codec.onPoint(point);
    }

    private void writePartIfFull() throws IOException {
        if (codec.sizeBytes() >= partBytes) {
            writtenBytes += codec.sizeBytes();
            folder.write(parts.nameOf(partCount++), codec.take(), random);
        }
    }

    /** Of all effects so far, before compression. */
    public long sizeBytes() {
        return writtenBytes + codec.sizeBytes();
    }

    /** Returns the bytes of the file. After a failure the file may exist all the same, so its parts must then stay. */
    public byte[] finish(BackupFile file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(HEADER_BYTES + codec.sizeBytes())
                .putLong(parts.index())
                .putLong(parts.id())
                .putInt(partCount)
                .put(codec.take());
        partCount = 0;
        return folder.write(file.name(), content.flip(), random);
    }

    /** Deletes the parts of a file that will not be finished. If that fails, too, retention deletes them one day. */
    public void discard(Exception cause) {
        try {
            folder.delete(IntStream.range(0, partCount).mapToObj(parts::nameOf).toList());
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
