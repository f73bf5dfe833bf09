package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.Timeline;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The timeline that a member has last seen with a base. It tells a target that has lost its files, or is not mounted,
 * from a new one, also after a restart. Only the thread of the {@link Shipper} uses it.
 */
public final class KnownTimeline {
    private final @Nullable Path file;
    private @Nullable String line;

    private KnownTimeline(@Nullable Path file) {
        this.file = file;
    }

    public static KnownTimeline inMemory() {
        return new KnownTimeline(null);
    }

    /** @param file has one line: the timeline, the id of the data dir, and the URL */
    public static KnownTimeline inFile(Path file) {
        return new KnownTimeline(file);
    }

    /** Empty if the member had another data dir or another URL then. */
    Optional<String> read(long writerId, String url) throws IOException {
        if (line == null) {
            try {
                line = file == null ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            } catch (NoSuchFileException e) {
                line = "";
            }
        }
        String name = line.split(" ", 2)[0];
        return Timeline.isName(name) && line.equals(lineOf(name, writerId, url)) ? Optional.of(name) : Optional.empty();
    }

    private static String lineOf(String timeline, long writerId, String url) {
        return timeline + " " + Long.toHexString(writerId) + " " + url + "\n";
    }

    void write(String timeline, long writerId, String url) throws IOException {
        if (read(writerId, url).equals(Optional.of(timeline))) {
            return;
        }
        String next = lineOf(timeline, writerId, url);
        if (file != null) {
            Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
            Path unfinished = Files.createTempFile(folder, file.getFileName().toString(), null); // private
            try {
                Files.writeString(unfinished, next);
                DurableFiles.DISK.force(unfinished);
                DurableFiles.DISK.rename(unfinished, file);
                DurableFiles.DISK.forceDirectory(folder);
            } finally {
                Files.deleteIfExists(unfinished);
            }
        }
        line = next;
    }
}
