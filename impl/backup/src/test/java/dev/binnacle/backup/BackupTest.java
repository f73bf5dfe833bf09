package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What one member writes, and what can be read from it. The simulation has the clusters and their faults. */
class BackupTest {
    private static final BackupKey KEY = Operator.KEY;
    private static final Duration HOUR = Duration.ofHours(1);

    private final VirtualTime time = new VirtualTime();
    private BackupTarget target = new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);

    @TempDir
    Path directory = Path.of("set by JUnit");

    private TestStore store(long id, Duration retention, Duration baseInterval) {
        ShippingPolicy policy = new ShippingPolicy(
                ShippingPolicy.INTERVAL, baseInterval, RetentionPolicy.of(retention), 500, 5_000, 200);
        return new TestStore(time, id, new ShippingSetup(target, KEY, policy, KnownTimeline.inMemory()));
    }

    /** With a base at revision 2, and one file for each of the revisions 3 to 7. */
    private TestStore storeWithFiles() {
        TestStore store = store(1, HOUR, HOUR);
        for (int revision = 2; revision <= 7; revision++) {
            store.put("key", "secret " + revision);
            store.ship(4);
        }
        return store;
    }

    private View restore(Moment moment, String timeline) throws IOException {
        return new Operator(target, time).restore(moment, timeline).view();
    }

    private View restore(long revision) throws IOException {
        return restore(new Moment.AtRevision(revision), "");
    }

    private View restoreNewest() throws IOException {
        return restore(new Moment.Newest(), "");
    }

    private Verifier.Result verify() throws IOException {
        Catalog catalog = Catalog.read(target, KEY);
        return Operator.verify(catalog, catalog.timelines().get(0), 0);
    }

    private List<String> files(String kind) throws IOException {
        return target.firstNames(Timeline.folderNames(target).get(0) + "/" + kind, "", Integer.MAX_VALUE);
    }

    @Test
    void every_state_is_restored_by_its_revision_and_its_time_after_it_was_compacted() throws IOException {
        TestStore store = storeWithFiles();
        Map<Long, View> byTime = new TreeMap<>();
        Map<Long, List<Long>> summaries = new TreeMap<>();
        for (int i = 1; i <= 5; i++) {
            store.apply(new Command.LeaseGrant(i, 60));
            store.put("key", "x".repeat(200 * i));
            store.apply(new Command.Compact(store.revision()));
            byTime.put(store.nowMs(), store.view());
            summaries.put(store.nowMs(), summaryOf(store.view()));
        }
        store.ship(5);

        for (Map.Entry<Long, View> state : byTime.entrySet()) {
            assertThat(summaryOf(restore(new Moment.AtTime(Instant.ofEpochMilli(state.getKey())), "")))
                    .isEqualTo(summaries.get(state.getKey()));
            assertThat(restore(state.getValue().revision()).revision())
                    .isEqualTo(state.getValue().revision());
        }
        assertThat(verify().problems()).isEmpty();
        assertThat(verify().matches()).extracting(Point::revision).containsExactly(store.revision());
    }

    @Test
    void a_revision_that_is_larger_than_a_part_is_restored_whole() throws IOException {
        TestStore store = storeWithFiles();
        for (int i = 0; i < 8_000; i++) {
            store.put("many/" + i, "");
        }
        store.apply(new TxnOp.DeleteRange(new KeyRange("many/".getBytes(UTF_8), "many0".getBytes(UTF_8)), false));
        store.ship(5);

        assertThat(summaryOf(restoreNewest())).isEqualTo(summaryOf(store.view()));
    }

    @Test
    void no_file_shows_a_value_and_none_is_read_without_the_key() throws IOException {
        storeWithFiles();

        for (String name : files("")) {
            assertThat(new String(target.get(name), UTF_8)).doesNotContain("secret");
        }
        Catalog catalog = Catalog.read(target, BackupKey.NONE);
        Run run = catalog.runsOf(catalog.timelines().get(0)).get(0);
        assertThatThrownBy(() -> Replay.to(run, new Moment.Newest(), ReadOptions.ON_THIS_THREAD))
                .hasMessageContaining("is encrypted; give its key");
    }

    @Test
    void a_key_is_the_same_with_other_line_ends_and_encodings() {
        String text = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";

        assertThat(Stream.of(
                                (text + "\n").getBytes(UTF_8),
                                ("\uFEFF" + text + "\r\n").getBytes(UTF_8),
                                text.getBytes(UTF_16))
                        .map(bytes -> BackupKey.of(bytes).id()))
                .containsOnly(BackupKey.of(text.getBytes(UTF_8)).id());
        assertThatThrownBy(() -> BackupKey.of("short".getBytes(UTF_8))).hasMessageContaining("needs 32");
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "truncated", "empty", "swapped", "missing"})
    void a_bad_file_is_named_and_everything_before_it_is_restored(String damage) throws IOException {
        storeWithFiles();
        List<String> changes = files("changes/");
        String name = changes.get(3);
        byte[] bytes = target.get(name).clone();
        bytes[bytes.length / 2] ^= damage.equals("flipped") ? (byte) 1 : 0;
        target.put(
                name,
                switch (damage) {
                    case "truncated" -> Arrays.copyOf(bytes, bytes.length - 1);
                    case "empty" -> new byte[0];
                    case "swapped" -> target.get(changes.get(4));
                    default -> bytes;
                });
        target.delete(damage.equals("missing") ? List.of(name) : List.of());

        assertThat(verify().problems())
                .anyMatch(problem -> problem.contains(damage.equals("missing") ? changes.get(2) : name));
        assertThat(restore(4).revision()).isEqualTo(4);
        assertThatThrownBy(this::restoreNewest).hasMessageContaining("--revision 4");
    }

    @Test
    void a_missing_last_file_and_a_missing_base_are_noticed() throws IOException {
        storeWithFiles();

        target.delete(files("changes/").subList(5, 6));
        assertThatThrownBy(this::restoreNewest)
                .hasMessageContaining("are missing")
                .hasMessageContaining("--revision 6");
        target.delete(files("bases/"));
        assertThat(verify().problems())
                .anyMatch(problem -> problem.contains("bases/") && problem.endsWith("is missing"));
    }

    @Test
    void a_state_that_differs_from_the_hash_of_the_cluster_is_a_problem() throws IOException {
        TestStore store = storeWithFiles();
        TimelineFolder folder = Catalog.read(target, KEY).timelines().get(0);
        store.skip(1);
        StateHash right = store.hash().orElseThrow();

        folder.writeHash(new StateHash(right.point(), -1, right.keyHash() + 1, right.tableHash()), 1, new Random(1));

        assertThat(verify().problems()).singleElement().asString().contains("has not the hash");
    }

    @Test
    void retention_keeps_the_base_that_its_oldest_point_needs() throws IOException {
        TestStore store = store(1, Duration.ofSeconds(30), Duration.ofSeconds(20));
        for (int second = 0; second < 120; second++) {
            store.put("key", "value");
            store.ship(1);
        }

        Moment oldest = new Moment.AtTime(Instant.ofEpochMilli(store.nowMs() - 30_000));
        assertThat(restore(oldest, "").revision()).isBetween(store.revision() - 31, store.revision() - 28);
        assertThatThrownBy(() -> restore(10)).hasMessageContaining("cannot restore revision 10");
        assertThat(verify().problems()).isEmpty();
    }

    @Test
    void another_cluster_with_the_same_id_is_refused_and_writes_nothing() throws IOException {
        storeWithFiles();
        List<String> before = target.firstNames("", "", Integer.MAX_VALUE);
        TestStore other = store(2, HOUR, HOUR);
        other.skip(HOUR.toMillis());

        other.put("key", "value");
        other.ship(20);

        assertThat(other.status().refusal()).get().asString().contains("has the backup of another cluster");
        assertThat(other.status().ageSeconds()).isGreaterThanOrEqualTo(20);
        assertThat(target.firstNames("", "", Integer.MAX_VALUE)).isEqualTo(before);
    }

    @Test
    void a_restored_cluster_begins_a_timeline_once_the_former_one_has_stopped() throws IOException {
        TestStore former = storeWithFiles();
        TestStore restored = store(2, HOUR, HOUR);
        restored.markRestored();

        restored.put("other", "value");
        for (int second = 0; second < 20; second++) {
            former.put("key", "value");
            former.ship(1);
            restored.ship(1);
        }
        assertThat(restored.status().refusal()).get().asString().contains("another cluster is writing");

        restored.ship(70);

        assertThat(summaryOf(restoreNewest())).isEqualTo(summaryOf(restored.view()));
        assertThat(summaryOf(restore(new Moment.Newest(), "1"))).isEqualTo(summaryOf(former.view()));
        assertThatThrownBy(() -> restore(2)).hasMessageContaining("choose one with --timeline");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 9})
    void a_member_on_an_older_copy_of_its_data_dir_begins_a_timeline(int writeCount) throws IOException {
        TestStore original = storeWithFiles();
        TestStore copy = store(1, HOUR, HOUR);
        copy.skip(HOUR.toMillis() / 2);
        for (int i = 0; i < writeCount; i++) {
            copy.put("key", "another history");
        }

        copy.ship(10);

        assertThat(summaryOf(restore(new Moment.Newest(), "1"))).isEqualTo(summaryOf(original.view()));
        assertThat(summaryOf(restore(new Moment.Newest(), "2"))).isEqualTo(summaryOf(copy.view()));
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "100, 1"})
    void after_an_absent_target_the_backup_catches_up_or_reports_a_gap(int leaseCount, int gapCount)
            throws IOException {
        Path files = directory.resolve("backup");
        target = BackupUrl.parse("file://" + files).open();
        TestStore store = storeWithFiles();
        Files.move(files, directory.resolve("away"));
        for (int lease = 1; lease <= leaseCount; lease++) {
            store.apply(new Command.LeaseGrant(lease, 60));
        }
        store.put("key", "meanwhile");
        store.ship(30);
        assertThat(store.status().ageSeconds()).isGreaterThanOrEqualTo(30);

        Files.move(directory.resolve("away"), files);
        store.ship(15);

        assertThat(store.status().gapCount()).isEqualTo(gapCount);
        assertThat(store.status().ageSeconds()).isZero();
        assertThat(summaryOf(restoreNewest())).isEqualTo(summaryOf(store.view()));
        assertThat(verify().problems()).isEmpty();
    }

    @Test
    void a_restart_with_a_database_that_is_ahead_of_the_backup_leaves_no_gap() throws IOException {
        TestStore stopped = storeWithFiles();
        stopped.apply(new Command.LeaseGrant(1, 60));
        stopped.put("key", "not shipped");

        TestStore restarted = stopped.restart();
        restarted.skip(60_000);
        restarted.ship(15);

        assertThat(restarted.status().gapCount()).isZero();
        assertThat(restoreNewest().leases()).hasSize(1);
        assertThat(summaryOf(restoreNewest())).isEqualTo(summaryOf(restarted.view()));
    }

    /** Each fixture has the files of {@link #storeWithFiles}, with a lease and a compaction after them. */
    @ParameterizedTest
    @ValueSource(strings = {"format-1.txt", "format-2.txt"})
    void a_backup_of_each_format_is_restored(String fixture) throws IOException {
        load(fixture);

        assertThat(verify().problems()).isEmpty();
        assertThat(verify().matches()).extracting(Point::revision).containsExactly(7L);
        assertThat(restore(4).revision()).isEqualTo(4);
        assertThat(restoreNewest().leases()).extracting(View.LeaseInfo::leaseId).containsExactly(1L);
        assertThat(restoreNewest().compactRevision()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1.txt", "format-2.txt"})
    void a_backup_of_each_format_is_continued_and_merged(String fixture) throws IOException {
        load(fixture);
        TestStore store = store(1, HOUR, HOUR);
        for (int revision = 2; revision <= 7; revision++) {
            store.put("key", "secret " + revision);
        }
        store.apply(new Command.LeaseGrant(1, 60));
        store.apply(new Command.Compact(5));
        store.skip(60_000);

        for (int second = 0; second < 30; second++) {
            store.put("key", "after the upgrade");
            store.ship(1);
        }
        store.ship(5);

        assertThat(Timeline.folderNames(target)).hasSize(1);
        assertThat(files("bases/")).hasSize(1);
        assertThat(files("merged/")).isNotEmpty();
        assertThat(restore(4).revision()).isEqualTo(4);
        assertThat(summaryOf(restoreNewest())).isEqualTo(summaryOf(store.view()));
        assertThat(verify().problems()).isEmpty();
    }

    private void load(String fixture) throws IOException {
        try (InputStream in = Objects.requireNonNull(BackupTest.class.getResourceAsStream(fixture))) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                String[] words = line.split(" ", 2);
                target.put(words[0], Base64.getDecoder().decode(words[1]));
            }
        }
    }
}
