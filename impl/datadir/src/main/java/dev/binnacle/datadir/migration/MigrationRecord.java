package dev.binnacle.datadir.migration;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text file that records which state of etcd's database was taken over. If etcd is started on its files again, the
 * database changes. Then there are two states, and a start must not choose one silently.
 */
final class MigrationRecord {
    private static final Pattern NUMBER = Pattern.compile("at transaction (\\d+) of");

    private MigrationRecord() {}

    /** The file is durable when this returns. */
    static void write(Path file, long transaction) throws IOException {
        Files.writeString(
                file,
                "Binnacle has taken over the data of etcd at transaction " + transaction + " of member/snap/db.\n");
        DurableFiles.DISK.force(file);
    }

    /** Whether the database of etcd has the state that was taken over. True if nothing was taken over. */
    static boolean isCurrent(Path file, long transaction) throws IOException {
        if (!DurableFiles.exists(file)) {
            return true;
        }
        Matcher number = NUMBER.matcher(Files.readString(file));
        return number.find() && Long.parseLong(number.group(1)) == transaction;
    }
}
