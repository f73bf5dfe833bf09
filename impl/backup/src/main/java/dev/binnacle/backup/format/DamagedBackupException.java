package dev.binnacle.backup.format;

import java.io.IOException;

/** A file of a backup is missing, or has not the bytes that were written under its name. */
public sealed class DamagedBackupException extends IOException permits MissingFileException {
    private static final long serialVersionUID = 1L;

    private final String fileName;

    /** @param problem continues a sentence that begins with the name */
    public DamagedBackupException(String fileName, String problem) {
        super(fileName + " " + problem);
        this.fileName = fileName;
    }

    public String fileName() {
        return fileName;
    }
}
