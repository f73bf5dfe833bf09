package dev.binnacle.backup.format;

/**
 * Receives the effects of files of changes, and the bounds of each file. It never sees a merged file, only its files.
 */
public interface ChangesVisitor extends EffectVisitor {
    /** Called before the effects of a file. Returns false to end the reading. */
    boolean onFile(BackupFile.Changes file);

    /** Called after the effects of a file. */
    void onFinished(BackupFile.Changes file);
}
