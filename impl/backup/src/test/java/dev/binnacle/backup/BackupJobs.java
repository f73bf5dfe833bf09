package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * A backup with four bases, and the jobs that run on a copy of it. The first base is a monthly one, the verified point
 * follows the second, and the window begins after the last. Each job asserts its own result.
 */
final class BackupJobs {
    private static final int PART_BYTES = 200;
    private static final int NEVER = Integer.MAX_VALUE;
    private static final Duration BASE_INTERVAL = Duration.ofHours(1);
    private static final Command NO_CHANGE = new TxnOp.DeleteRange(KeyRange.single(new byte[1]), false);

    private final VirtualTime time = new VirtualTime();
    private final MemoryTarget original = new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);
    private final TestStore store =
            new TestStore(time, 1, setupOf(original, BASE_INTERVAL, RetentionPolicy.DEFAULT, NEVER));
    private final NavigableMap<Long, List<Long>> states = new TreeMap<>();
    private final Map<Long, List<Long>> retainedStates = new TreeMap<>();
    private final Set<List<Object>> intactBuckets = new HashSet<>();
    private final int mergeCount;
    private final int verifiedFileCount;

    enum Job {
        SHIPPING,
        MERGING,
        RETENTION,
        VERIFY,
        RESTORE
    }

    /** @param extraFileCount of small files of changes after the first base */
    BackupJobs(int extraFileCount) throws IOException {
        mergeCount = 3 + extraFileCount / 3;
        store.ship(2);
        states.put(store.revision(), summaryOf(store.view()));
        retainedStates.putAll(states);
        for (int i = 0; i < extraFileCount; i++) {
            store.apply(NO_CHANGE);
            store.ship(1);
        }
        for (int base = 0; base < 4; base++) {
            long baseRevision = store.revision();
            writeFiles(store, 2, states);
            store.ship(400);
            if (base == 1) {
                assertThat(new Operator(original, time).verifySince(0).matches())
                        .anyMatch(point -> point.revision() == store.revision());
            }
            if (base % 2 == 1) {
                retainedStates.putAll(states.tailMap(baseRevision));
            }
            if (base < 3) {
                store.apply(NO_CHANGE); // so that the next base is not the verified point itself
                store.ship(2);
                store.skip(BASE_INTERVAL.toMillis());
                store.ship(5);
            }
        }
        verifiedFileCount = verify(original).fileCount();
    }

    private static ShippingSetup setupOf(
            BackupTarget target, Duration baseInterval, RetentionPolicy retention, int mergeCount) {
        ShippingPolicy policy =
                new ShippingPolicy(ShippingPolicy.INTERVAL, baseInterval, retention, PART_BYTES, 1 << 24, mergeCount);
        return new ShippingSetup(target, Operator.KEY, policy, KnownTimeline.inMemory());
    }

    /** Each file has two revisions, the first of which is in a part. */
    private static void writeFiles(TestStore store, int fileCount, Map<Long, List<Long>> states) {
        for (int i = 0; i < fileCount; i++) {
            store.put("large", "v".repeat(PART_BYTES));
            store.put("small", "v" + store.revision());
            states.put(store.revision(), summaryOf(store.view()));
            store.ship(2);
        }
    }

    void run(Job job, SpoiledBucket bucket) throws IOException {
        for (String name : job == Job.SHIPPING ? List.<String>of() : namesOf(original)) {
            bucket.files().put(name, original.get(name));
        }
        switch (job) {
            case SHIPPING -> ship(bucket);
            case MERGING -> {
                keepHouse(bucket, RetentionPolicy.DEFAULT, mergeCount);
                assertRestores(bucket.files(), states);
            }
            case RETENTION -> {
                keepHouse(bucket, new RetentionPolicy(Duration.ofMinutes(1), 0, 0, 1), NEVER);
                assertRestores(bucket.files(), retainedStates);
                assertThat(namesOf(bucket.files()))
                        .filteredOn(name -> name.contains("/bases/"))
                        .hasSize(3);
            }
            case VERIFY -> verifyAndNote(bucket);
            case RESTORE -> {
                Operator operator = new Operator(bucket, time);
                assertThat(summaryOf(operator.restoreNewest()))
                        .isEqualTo(states.lastEntry().getValue());
                assertThat(summaryOf(operator.restoreAt(time.nowMs() - BASE_INTERVAL.toMillis())
                                .view()))
                        .isEqualTo(states.get(store.revision() - 4));
                assertThat(summaryOf(operator.restoreRevision(7))).isEqualTo(states.get(7L));
            }
        }
    }

    /** From an empty bucket, through a restart and a second base. */
    private void ship(SpoiledBucket bucket) throws IOException {
        Map<Long, List<Long>> shipped = new TreeMap<>();
        TestStore member = new TestStore(
                new VirtualTime(), 1, setupOf(bucket, Duration.ofSeconds(30), RetentionPolicy.DEFAULT, NEVER));
        member.ship(15);
        writeFiles(member, 2, shipped);
        member = member.restart();
        writeFiles(member, 1, shipped);
        member.ship(25);
        assertRestores(bucket.files(), shipped);
    }

    private void keepHouse(SpoiledBucket bucket, RetentionPolicy retention, int filesPerMerge) {
        store.restartIn(new VirtualTime(time.nowMs()), setupOf(bucket, Duration.ofDays(1), retention, filesPerMerge))
                .ship(28);
    }

    private void verifyAndNote(SpoiledBucket bucket) throws IOException {
        try {
            Verifier.Result result = new Operator(bucket, time).verifySince(0);
            assertThat(result.problems()).isEmpty();
            assertThat(result.fileCount()).isEqualTo(verifiedFileCount);
            assertThat(result.matches()).anyMatch(point -> point.revision() == store.revision());
        } catch (IOException e) {
            assertThat(e).hasMessageMatching("the target has confirmed a write, but .*/verified/.* is missing");
        }
        assertThat(namesOf(bucket.files())).anyMatch(name -> name.contains("/verified/"));
    }

    private static Verifier.Result verify(BackupTarget files) throws IOException {
        Catalog catalog = Catalog.read(files, Operator.KEY);
        return Operator.verify(catalog, catalog.timelines().getLast(), 0);
    }

    private static List<String> namesOf(BackupTarget files) throws IOException {
        return files.firstNames("", "", Integer.MAX_VALUE);
    }

    /** Most faults end with the same files, which are checked only once. */
    private void assertRestores(MemoryTarget files, Map<Long, List<Long>> expected) throws IOException {
        List<Object> contents = new ArrayList<>(List.of(expected));
        for (String name : namesOf(files)) {
            contents.add(name.endsWith("/alive") ? name : ByteBuffer.wrap(files.get(name)));
        }
        if (!intactBuckets.contains(contents)) {
            for (Map.Entry<Long, List<Long>> state : expected.entrySet()) {
                assertThat(summaryOf(new Operator(files, time).restoreRevision(state.getKey())))
                        .isEqualTo(state.getValue());
            }
            assertThat(verify(files).problems()).isEmpty();
            intactBuckets.add(contents);
        }
    }
}
