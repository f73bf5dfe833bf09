package dev.binnacle.backup.read;

import java.util.function.LongConsumer;

/** Shows how far long work has come. */
public interface Progress {
    Progress NONE = (work, totalBytes) -> sizeBytes -> {};

    /** Returns what gets the size of each piece that is done. */
    LongConsumer begin(String work, long totalBytes);
}
