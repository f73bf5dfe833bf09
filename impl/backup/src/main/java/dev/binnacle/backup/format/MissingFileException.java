package dev.binnacle.backup.format;

/** A file of a backup is not in its target. A member may have merged or deleted it since it was listed. */
public final class MissingFileException extends DamagedBackupException {
    private static final long serialVersionUID = 1L;

    MissingFileException(String fileName) {
        super(fileName, "is missing");
    }
}
