package dev.binnacle.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Does with a backup what the commands {@code restore} and {@code backup verify} do, in memory. */
record Operator(BackupTarget target, VirtualTime time, BackupKey key) {
    static final BackupKey KEY = keyOf("tests");

    /** @param point the token of the state */
    record Restored(View view, Moment.AtPoint point, List<String> warnings) {}

    Operator(BackupTarget target, VirtualTime time) {
        this(target, time, KEY);
    }

    static BackupKey keyOf(String purpose) {
        return BackupKey.of(("a key of more than thirty-two bytes, for " + purpose).getBytes(UTF_8));
    }

    /** Equal for equal keys, histories, leases and users. */
    static List<Long> summaryOf(View view) {
        StateHash hash = StateHash.of(view, 0).orElseThrow();
        return List.of(view.revision(), hash.compactRevision(), (long) hash.keyHash(), hash.tableHash());
    }

    StateFinder.Found find(Moment moment, String timeline) throws IOException {
        return StateFinder.find(Catalog.read(target, key), moment, timeline, time.nowMs(), ReadOptions.ON_THIS_THREAD);
    }

    Restored restore(Moment moment, String timeline) throws IOException {
        StateFinder.Found found = find(moment, timeline);
        MemoryBackend database = new MemoryBackend();
        Point reached = found.replay().passOn(new StateBuilder(database));
        return new Restored(
                KeySpace.open(database, StoreConfig.DEFAULT).view(),
                Moment.AtPoint.parse(Moment.AtPoint.of(found.replay().run().folder(), reached)
                        .token()),
                found.warnings());
    }

    Restored restoreAt(long timeMs) throws IOException {
        return restore(new Moment.AtTime(Instant.ofEpochMilli(timeMs)), "");
    }

    View restoreRevision(long revision) throws IOException {
        return restore(new Moment.AtRevision(revision), "").view();
    }

    View restoreNewest() throws IOException {
        return restore(new Moment.Newest(), "").view();
    }

    /** Verifies the newest timeline, and notes a success in the target. */
    Verifier.Result verifySince(long sinceMs) throws IOException {
        Catalog catalog = Catalog.read(target, key);
        TimelineFolder folder =
                StateFinder.newestTimeline(catalog, time.nowMs()).orElseThrow();
        Verifier.Result result = verify(catalog, folder, sinceMs);
        if (result.problems().isEmpty() && !result.matches().isEmpty()) {
            Point newest = result.matches().getLast();
            folder.noteVerification(new BackupFile.Verification(newest, time.nowMs()));
        }
        return result;
    }

    static Verifier.Result verify(Catalog catalog, TimelineFolder folder, long sinceMs) throws IOException {
        Verifier.Scratch memory = new Verifier.Scratch() {
            @Override
            public <T> T withDatabase(Verifier.Use<T> use) throws IOException {
                return use.apply(new MemoryBackend());
            }
        };
        return Verifier.verify(catalog, folder, sinceMs, memory, ReadOptions.ON_THIS_THREAD);
    }
}
