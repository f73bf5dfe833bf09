package dev.binnacle.backup.format;

/**
 * A file of changes that is not merged, with its bytes as the target keeps them. A merged file is a sequence of these,
 * so merging needs no key, and compresses nothing again.
 */
public record SealedChanges(BackupFile.Changes file, byte[] bytes) {}
