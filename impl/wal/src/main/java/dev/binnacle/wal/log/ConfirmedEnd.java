package dev.binnacle.wal.log;

import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far the log reached at least when the disk confirmed it. The newest segment cannot prove that about itself: once
 * it is deleted, emptied or cut off, it looks like a write that a crash interrupted.
 *
 * <p>The numbers are the name of an empty file, which is renamed after the force that makes them true. A crash may
 * leave an earlier name, and logs of earlier releases have no such file. Both only prove less.
 *
 * @param segment number of the newest segment
 * @param sequence of the last durable record
 * @param sizeBytes durable length of the newest segment's file, with its preallocated zeros
 */
record ConfirmedEnd(long segment, long sequence, long sizeBytes) {
    static final ConfirmedEnd NONE = new ConfirmedEnd(0, 0, 0);

    private static final String NUMBER = "-([1-9][0-9]{0,17})";
    private static final Pattern NAME = Pattern.compile("confirmed" + NUMBER + NUMBER + NUMBER);

    /** Returns the furthest end that {@code files} state. There are several if a directory was copied over another. */
    static ConfirmedEnd among(List<Path> files) {
        return files.stream()
                .map(ConfirmedEnd::statedBy)
                .max(Comparator.comparingLong(ConfirmedEnd::sequence))
                .orElse(NONE);
    }

    /** Returns {@link #NONE} for any other kind of file. */
    static ConfirmedEnd statedBy(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return NONE;
        }
        return new ConfirmedEnd(
                Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), Long.parseLong(name.group(3)));
    }

    /** Whether the log had more than the one record with which it is created. */
    boolean isAfterCreation() {
        return sequence > 1;
    }

    Path file(Path directory) {
        return directory.resolve("confirmed-" + segment + "-" + sequence + "-" + sizeBytes);
    }

    /** Stores this end in place of {@code previous}, without forcing it. */
    void replace(ConfirmedEnd previous, WalStorage storage, Path directory) throws IOException {
        Path previousFile = previous.file(directory);
        if (storage.exists(previousFile)) {
            storage.rename(previousFile, file(directory));
        } else {
            storage.open(file(directory)).close();
        }
    }
}
