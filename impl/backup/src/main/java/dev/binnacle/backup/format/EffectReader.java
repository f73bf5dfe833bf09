package dev.binnacle.backup.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Reads bases and files of changes in their order, while it fetches the next ones on other threads. */
public final class EffectReader {
    /** Small files wait for the network, and large ones need memory. */
    private static final int FILES_AHEAD = 16;

    private static final int PARTS_AHEAD = 4;
    private static final long BYTES_AHEAD = 32 << 20;

    private final TimelineFolder folder;
    private final Executor executor;
    private final LongConsumer progress;

    /** @param progress gets the size of each piece that was read, before compression */
    public EffectReader(TimelineFolder folder, Executor executor, LongConsumer progress) {
        this.folder = folder;
        this.executor = executor;
        this.progress = progress;
    }

    /**
     * @param onFinished called after each file
     * @throws DamagedBackupException for the first file that is missing or damaged
     */
    public <F extends BackupFile> void read(List<F> files, EffectVisitor visitor, Consumer<F> onFinished)
            throws IOException {
        Deque<CompletableFuture<ByteBuffer>> ahead = new ArrayDeque<>();
        long bytesAhead = 0;
        int next = 0;
        for (F file : files) {
            while (next < files.size() && ahead.size() < FILES_AHEAD && bytesAhead < BYTES_AHEAD) {
                bytesAhead += sizeOf(files.get(next));
                ahead.add(fetch(files.get(next++).name()));
            }
            readFile(file.name(), await(ahead.remove()), visitor);
            bytesAhead -= sizeOf(file);
            onFinished.accept(file);
        }
    }

    public static long sizeOf(BackupFile file) {
        if (file instanceof BackupFile.Base base) {
            return base.sizeBytes();
        }
        return file instanceof BackupFile.Changes changes ? changes.sizeBytes() : 0;
    }

    private void readFile(String name, ByteBuffer content, EffectVisitor visitor) throws IOException {
        if (content.remaining() < EffectWriter.HEADER_BYTES || content.getLong(0) < 0) {
            throw new DamagedBackupException(folder.pathOf(name), "has no valid header");
        }
        long partsIndex = content.getLong();
        long partsId = content.getLong();
        int partCount = content.getInt();
        Deque<CompletableFuture<ByteBuffer>> ahead = new ArrayDeque<>();
        for (int number = 0; number < partCount; number++) {
            while (ahead.size() < PARTS_AHEAD && number + ahead.size() < partCount) {
                ahead.add(fetch(EffectWriter.nameOfPart(partsIndex, partsId, number + ahead.size())));
            }
            decode(EffectWriter.nameOfPart(partsIndex, partsId, number), await(ahead.remove()), visitor);
        }
        decode(name, content, visitor);
    }

    private void decode(String name, ByteBuffer effects, EffectVisitor visitor) throws IOException {
        int sizeBytes = effects.remaining();
        EffectCodec.decode(folder.pathOf(name), effects, visitor);
        progress.accept(sizeBytes);
    }

    private CompletableFuture<ByteBuffer> fetch(String name) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return folder.read(name);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
    }

    private static ByteBuffer await(CompletableFuture<ByteBuffer> content) throws IOException {
        try {
            return content.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
