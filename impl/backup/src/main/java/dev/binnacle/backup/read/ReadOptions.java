package dev.binnacle.backup.read;

import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.TimelineFolder;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/** @param executor fetches and decompresses the next files */
public record ReadOptions(Executor executor, Progress progress) {
    public static final ReadOptions ON_THIS_THREAD = new ReadOptions(Runnable::run, Progress.NONE);

    EffectReader reader(TimelineFolder folder, LongConsumer onRead) {
        return new EffectReader(folder, executor, onRead);
    }
}
