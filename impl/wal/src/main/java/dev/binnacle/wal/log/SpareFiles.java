package dev.binnacle.wal.log;

import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of deleted segments, which wait to become new segments. Writing into such a file needs no zeros, no new
 * pages in the cache and no new blocks. The files are not part of the log, and a start deletes them.
 */
public final class SpareFiles {
    /** A compaction of the log frees two or three segments. */
    private static final int COUNT_MAX = 3;

    private static final String PREFIX = "spare-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]+");

    private final WalConfig config;
    private final WalStorage storage;
    private final Deque<SpareFile> files = new ArrayDeque<>();

    /** @param reusableBytes length of the part that has blocks on the disk */
    public record SpareFile(Path path, long reusableBytes) {}

    SpareFiles(WalConfig config, WalStorage storage) {
        this.config = config;
        this.storage = storage;
    }

    static boolean isSpare(String fileName) {
        return NAME.matcher(fileName).matches();
    }

    /**
     * Takes the file of a segment out of the log, and keeps or deletes it. The caller must force the directory before
     * the file is written again. A file system that copies on write would gain nothing from a spare file.
     */
    void keepOrDelete(ClosedSegment segment, Path file) throws IOException {
        boolean hasUsualSize =
                segment.reusableBytes() > 0 && segment.reusableBytes() <= config.segmentBytes() + config.blockBytes();
        if (hasUsualSize && files.size() < COUNT_MAX && storage.reservesSpace(config.directory())) {
            Path spare = config.directory().resolve(PREFIX + segment.number());
            storage.rename(file, spare);
            files.push(new SpareFile(spare, segment.reusableBytes()));
        } else {
            storage.delete(file);
        }
    }

    /** Returns the newest file, whose pages are most likely still cached. Somebody may have deleted spare files. */
    @Nullable
    SpareFile take() throws IOException {
        SpareFile file = files.poll();
        while (file != null && !storage.exists(file.path())) {
            file = files.poll();
        }
        return file;
    }

    void deleteAll() throws IOException {
        for (SpareFile file = take(); file != null; file = take()) {
            storage.delete(file.path());
        }
    }
}
