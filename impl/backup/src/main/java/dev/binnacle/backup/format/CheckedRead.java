package dev.binnacle.backup.format;

import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;

/** Reads a file, and calls it missing or damaged only if the target gives the same answer twice in a row. */
final class CheckedRead {
    private static final int READ_COUNT_MAX = 4;

    private CheckedRead() {}

    /**
     * Returns bytes that were sealed under this name, with a right checksum.
     *
     * @throws DamagedBackupException if the file is missing or damaged. Any other exception says nothing about the file
     */
    static byte[] of(BackupTarget target, String name) throws IOException {
        byte[] before = null;
        for (int count = 0; count < READ_COUNT_MAX; count++) {
            byte[] bytes = null;
            try {
                bytes = target.get(name);
                Envelope.afterName(name, bytes);
                return bytes;
            } catch (NoSuchFileException | DamagedBackupException e) {
                if (count > 0 && Arrays.equals(bytes, before)) {
                    throw bytes == null ? new MissingFileException(name) : e;
                }
                before = bytes;
            }
        }
        throw new IOException("cannot read " + name + ": each of " + READ_COUNT_MAX
                + " reads gave another wrong answer; check the connection to " + target.url());
    }
}
