package dev.binnacle.backup.format;

import dev.binnacle.store.FixedSizes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/** Reads bases and files of changes in their order, while it fetches the next ones on other threads. */
public final class EffectReader {
    /** Small files wait for the network, and large ones need memory. */
    private static final int FILES_AHEAD = 16;

    private static final int PARTS_AHEAD = 4;
    private static final long BYTES_AHEAD = 32 << 20;

    /** In this order, each file of a run begins at or before the end of those before it. */
    public static final Comparator<BackupFile.Changes> ORDER = Comparator.comparingLong(BackupFile.Changes::fromIndex)
            .thenComparing(file -> !file.isStart())
            .thenComparingLong(file -> -file.point().index());

    private final TimelineFolder folder;
    private final Executor executor;
    private final LongConsumer progress;

    /** @param progress gets the size of each piece that was read, before compression */
    public EffectReader(TimelineFolder folder, Executor executor, LongConsumer progress) {
        this.folder = folder;
        this.executor = executor;
        this.progress = progress;
    }

    /** @throws DamagedBackupException if the base or one of its parts is missing or damaged */
    public void readBase(BackupFile.Base base, EffectVisitor visitor) throws IOException {
        readFile(base.name(), folder.read(base.name()), visitor);
    }

    /**
     * @param afterIndex files that end at or before it are left out, and so are those that earlier ones cover
     * @throws DamagedBackupException for the first file that is missing or damaged
     */
    public void readChanges(List<BackupFile.Changes> files, long afterIndex, ChangesVisitor visitor)
            throws IOException {
        Deque<CompletableFuture<List<SealedChanges>>> ahead = new ArrayDeque<>();
        long bytesAhead = 0;
        long doneIndex = afterIndex;
        int next = 0;
        for (BackupFile.Changes file : files) {
            while (next < files.size()
                    && ahead.size() < FixedSizes.choose(FILES_AHEAD, 2)
                    && bytesAhead < BYTES_AHEAD) {
                BackupFile.Changes fetched = files.get(next++);
                bytesAhead += fetched.sizeBytes();
                ahead.add(
                        fetched.point().index() <= doneIndex
                                ? CompletableFuture.completedFuture(List.of())
                                : IoFutures.start(() -> folder.readSealed(fetched), executor));
            }
            CompletableFuture<List<SealedChanges>> content = ahead.remove();
            bytesAhead -= file.sizeBytes();
            while (doneIndex < file.point().index()) {
                long beforeIndex = doneIndex;
                for (SealedChanges each : await(content, file, doneIndex)) {
                    if (each.file().point().index() > doneIndex) {
                        if (!visitor.onFile(each.file())) {
                            return;
                        }
                        readFile(each.file().name(), folder.unseal(each.file().name(), each.bytes()), visitor);
                        visitor.onFinished(each.file());
                        doneIndex = each.file().point().index();
                    }
                }
                if (doneIndex == beforeIndex) {
                    throw new DamagedBackupException(folder.pathOf(file.name()), "lacks its last changes");
                }
            }
        }
    }

    /** A file that was merged since the listing is read from the merged one. */
    private List<SealedChanges> await(
            CompletableFuture<List<SealedChanges>> content, BackupFile.Changes file, long doneIndex)
            throws IOException {
        List<SealedChanges> files;
        try {
            files = IoFutures.await(content);
        } catch (MissingFileException e) {
            files = folder.readSealed(
                    folder.mergedAfter(Math.max(doneIndex, file.fromIndex())).orElseThrow(() -> e));
        }
        return files.stream()
                .sorted(Comparator.comparing(SealedChanges::file, ORDER))
                .toList();
    }

    private void readFile(String name, ByteBuffer content, EffectVisitor visitor) throws IOException {
        if (content.remaining() < EffectWriter.HEADER_BYTES || content.getLong(0) < 0) {
            throw new DamagedBackupException(folder.pathOf(name), "has no valid header");
        }
        PartFolder parts = new PartFolder(content.getLong(), content.getLong());
        int partCount = content.getInt();
        Deque<CompletableFuture<ByteBuffer>> ahead = new ArrayDeque<>();
        for (int number = 0; number < partCount; number++) {
            while (ahead.size() < FixedSizes.choose(PARTS_AHEAD, 2) && number + ahead.size() < partCount) {
                String part = parts.nameOf(number + ahead.size());
                ahead.add(IoFutures.start(() -> folder.read(part), executor));
            }
            decode(parts.nameOf(number), IoFutures.await(ahead.remove()), visitor);
        }
        decode(name, content, visitor);
    }

    private void decode(String name, ByteBuffer effects, EffectVisitor visitor) throws IOException {
        int sizeBytes = effects.remaining();
        EffectCodec.decode(folder.pathOf(name), effects, visitor);
        progress.accept(sizeBytes);
    }
}
