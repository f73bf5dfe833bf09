package dev.binnacle.backupcommands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.EffectCodec;
import dev.binnacle.backup.format.EffectWriter;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Liveness;
import dev.binnacle.cli.Main;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.restore.InitialRestore;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.system.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commands that read a backup. A real member has written the fixture: it is encrypted, its revisions go from 1 to
 * 34, and it has a lease, a user and a compaction.
 */
class BackupCommandTest {
    private static final String TIMELINE = "000001-69a749c4";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private String output = "";

    @BeforeEach
    void unpack() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(BackupCommandTest.class.getResourceAsStream("backup-format-1.txt"))) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                String[] words = line.split(" ", 2);
                Path file = backup().resolve(words[0]);
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(file, Base64.getDecoder().decode(words[1]));
            }
        }
        Files.write(directory.resolve("key"), Base64.getEncoder().encode(new byte[32]));
    }

    private Path backup() {
        return directory.resolve("backup");
    }

    private List<Path> files(String text) throws IOException {
        try (Stream<Path> all = Files.walk(backup())) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains(text))
                    .sorted()
                    .toList();
        }
    }

    private void delete(String text) throws IOException {
        for (Path file : files(text)) {
            Files.delete(file);
        }
    }

    private int run(String... words) {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of(backup().toString(), "--backup-key-file=" + directory.resolve("key")));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        int exitCode = Main.run(args.toArray(String[]::new), out, out);
        output = text.toString(UTF_8);
        return exitCode;
    }

    private int verify() {
        return run("backup", "verify", "--archived", "--scratch-dir=" + directory);
    }

    @Test
    void list_shows_what_can_be_restored_and_the_last_verification() {
        assertThat(run("backup", "list")).as(output).isZero();

        assertThat(output)
                .contains(
                        "timeline 1: cluster ",
                        ", encrypted",
                        "restorable: revision 1 (",
                        " to revision 34 (",
                        "last verified");
    }

    @Test
    void list_and_verify_name_missing_files() throws IOException {
        delete("0022_19_");

        assertThat(run("backup", "list")).as(output).isZero();
        assertThat(output).contains(" to revision 14 (", "DAMAGED: the files between", "not restorable: revision 24");
        assertThat(verify()).as(output).isEqualTo(1);
        assertThat(output).contains("are missing", "DAMAGED");
    }

    @Test
    void verify_compares_the_newest_state_and_replaces_the_note_of_the_last_verification() throws IOException {
        List<Path> before = files("/verified/");

        assertThat(verify()).as(output).isZero();

        assertThat(output).contains("the restored revision 34", "VERIFIED");
        assertThat(files("/verified/")).hasSize(1).isNotEqualTo(before);
    }

    @Test
    void verify_names_a_damaged_file_and_notes_nothing() throws IOException {
        List<Path> before = files("/verified/");
        Path damaged = files("/changes/").get(3);
        Files.write(damaged, new byte[200]);

        assertThat(verify()).as(output).isEqualTo(1);

        assertThat(output).contains(backup().relativize(damaged) + " is damaged");
        assertThat(files("/verified/")).isEqualTo(before);
    }

    @Test
    void a_backup_that_has_ended_is_verified_only_as_an_archive() {
        assertThat(run("backup", "verify", "--scratch-dir=" + directory))
                .as(output)
                .isEqualTo(1);
        assertThat(output).contains("ENDED: ", "add --archived").doesNotContain("VERIFIED");

        assertThat(verify()).as(output).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "PT50M, PT10S, false",
        "PT70M, PT10S, true",
        "P30D, PT3M, true",
        "PT5H, PT6H, false",
        "-P30D, PT10S, true",
        "-P400D, PT10S, true"
    })
    void a_cluster_that_is_idle_for_a_year_keeps_its_backup_alive_with_its_heartbeat(
            Duration ageOfHeartbeat, Duration interval, boolean hasEnded) throws IOException {
        try (BackupTarget target = BackupUrl.parse(backup().toString()).open()) {
            Catalog catalog =
                    Catalog.read(target, BackupKey.read(directory.resolve("key").toString()));
            TimelineFolder folder = catalog.timelines().get(0);
            Point last = catalog.runsOf(folder).get(0).last();
            long timeMs = last.timeMs() + Duration.ofDays(365).toMillis();
            folder.writeHeartbeat(new Heartbeat(new Point(last.index(), last.revision(), timeMs), interval.toMillis()));

            assertThat(Liveness.silence(catalog, timeMs + ageOfHeartbeat.toMillis())
                            .isPresent())
                    .isEqualTo(hasEnded);
        }
    }

    @Test
    void verify_cannot_decide_without_a_hash() throws IOException {
        delete("/hashes/");

        assertThat(verify()).as(output).isEqualTo(2);
    }

    @Test
    void a_later_timeline_without_a_base_blocks_neither_verify_nor_restore() throws IOException {
        try (BackupTarget target = BackupUrl.parse(backup().toString()).open()) {
            Timeline dead = new Timeline("000002-00000000", 1, false, 0, 5);
            dead.write(target);
            new TimelineFolder(target, dead, BackupKey.NONE).writeEmpty(TimelineFolder.nameOfWriter(1));
        }

        assertThat(verify()).as(output).isZero();
        assertThat(output).contains("timeline 2: not verified, because it has another key");
        assertThat(run("restore", "--snapshot-file=" + directory.resolve("out.db")))
                .as(output)
                .isZero();
    }

    @Test
    void a_backup_without_its_description_is_listed_and_verified() throws IOException {
        delete("timelines/" + TIMELINE);

        assertThat(run("backup", "list")).as(output).isZero();
        assertThat(output).contains("without a description", " to revision 34 (");
        assertThat(verify()).as(output).isZero();
    }

    @Test
    void the_printed_point_restores_the_same_snapshot() throws IOException {
        Path first = directory.resolve("first.db");
        Path second = directory.resolve("second.db");
        assertThat(run("restore", "--revision=33", "--snapshot-file=" + first))
                .as(output)
                .isZero();
        String token = output.replaceFirst("(?s).*use --point (\\S+)\\.\\s.*", "$1");

        assertThat(run("restore", "--point=" + token, "--snapshot-file=" + second))
                .as(output)
                .isZero();

        assertThat(second).hasSameBinaryContentAs(first);
        assertThat(output).contains("up to revision 1000000033 ");
    }

    @ParameterizedTest
    @CsvSource({
        "--backup-retention=3M, can mean minutes or months",
        "--backup-interval=1ms, is too short",
        "--backup-keep-daily=-1, cannot be negative",
        "--backup-sse=kms, must be AES256",
        "--backup-sse=AES256, work only with S3",
        "--backup-sse-kms-key-id=a b, the alias of one key",
        "--backup-key-file=, give --backup-key-file once"
    })
    void run_refuses_an_unclear_option_before_it_connects(String option, String message) {
        assertThat(run("backup", "run", option)).isNotZero();

        assertThat(output).contains(message);
    }

    /** Adds a timeline that ended in 1970 with one empty base, and returns the file of its key. */
    private Path addTimelineWithFormerKey() throws IOException {
        Path file = Files.writeString(directory.resolve("former"), "f".repeat(32));
        BackupKey key = BackupKey.read(file.toString());
        try (BackupTarget target = BackupUrl.parse(backup().toString()).open()) {
            Timeline former = new Timeline("000000-00000000", 1, false, 0, key.id());
            former.write(target);
            new EffectWriter(new TimelineFolder(target, former, key), 1, 1, new EffectCodec(), new Random(1))
                    .finish(new BackupFile.Base(new Point(1, 1, 1), 0, 0));
        }
        return file;
    }

    @Test
    void list_names_the_keys_that_are_still_needed() throws IOException {
        addTimelineWithFormerKey();

        assertThat(run("backup", "list")).as(output).isZero();

        assertThat(output)
                .containsPattern("key [0-9a-f]{16} is still needed for timeline 0, .*; it was not given")
                .containsPattern("is still needed for timeline 1, through revision 34 .*; it is in .*key");
    }

    @Test
    void a_backup_is_verified_only_with_the_keys_of_all_selected_states() throws IOException {
        Path former = addTimelineWithFormerKey();

        assertThat(verify()).as(output).isEqualTo(2);
        assertThat(output).contains("UNKNOWN: add the key of timeline 0").doesNotContain("VERIFIED");

        for (String option : List.of("--backup-key-file=" + former, "--timeline=1", "--since=2001-01-01T00:00:00Z")) {
            assertThat(run("backup", "verify", "--archived", "--scratch-dir=" + directory, option))
                    .as(output)
                    .isZero();
        }
    }

    @Test
    void changes_after_a_gap_are_not_verified_until_they_have_a_base_and_a_hash() throws IOException {
        Path start = backup().resolve(TIMELINE)
                .resolve(BackupFile.Changes.startAt(new Point(99, 99, 1), 0).name());
        Files.createFile(start);

        assertThat(verify()).as(output).isEqualTo(2);
    }

    @Test
    void verify_writes_nothing_if_it_is_told_so() throws IOException {
        List<Path> before = files("");

        assertThat(run("backup", "verify", "--archived", "--read-only", "--scratch-dir=" + directory))
                .as(output)
                .isZero();

        assertThat(files("")).isEqualTo(before);
        assertThat(backup().resolve(".unfinished")).doesNotExist();
    }

    /** A member that is about to found a cluster, with its own backup in {@code target}. */
    private InitialRestore founding(Path target, String restore) throws IOException, ConfigException {
        String keyFile = directory.resolve("key").toString();
        MemberConfig config = ConfigLoader.load(
                        Map.of(
                                "data-dir",
                                directory.resolve("data").toString(),
                                "initial-cluster-state",
                                "auto",
                                "initial-restore",
                                restore,
                                "backup-key-file",
                                keyFile,
                                "backup-url",
                                target.toString()),
                        Map.of())
                .config();
        return new InitialRestore(config, new SystemClock());
    }

    @Test
    void a_backup_with_data_forbids_an_empty_cluster_and_names_the_value_that_restores_it() throws Exception {
        String obstacle = founding(backup(), "").obstacle().orElseThrow();

        assertThat(obstacle).contains("holds the data of a cluster", "revision 34");
        assertThat(founding(backup(), obstacle.replaceFirst(".*--initial-restore=", ""))
                        .obstacle())
                .isEmpty();
        assertThat(founding(directory.resolve("unused"), "").obstacle()).isEmpty();
    }

    @Test
    void a_later_timeline_forbids_the_same_restore_unless_the_cluster_gets_another_backup() throws Exception {
        String value = "file://" + backup() + "@20";
        Files.createDirectory(backup().resolve("000002-00000001"));

        assertThat(founding(backup(), value).obstacle().orElseThrow()).contains("--initial-restore does not name");
        assertThat(founding(directory.resolve("unused"), value).obstacle()).isEmpty();
    }

    @Test
    void a_founding_restores_only_a_moment_that_means_the_same_for_ever() {
        for (String moment : List.of("", "@latest", "@15m ago")) {
            assertThatThrownBy(() -> founding(backup(), "file://" + backup() + moment))
                    .hasMessageContaining("must end with @ and a point");
        }
    }

    /** Adds a timeline with one empty base and a writer of its own to the backup in {@code shared}. */
    private Path addTimeline(int number, boolean hasOwnFlags, long timeMs) throws Exception {
        Path shared = Files.createDirectories(directory.resolve("shared"));
        BackupKey key = BackupKey.read(directory.resolve("key").toString());
        long ownId = InitialState.ofNewCluster(
                        ConfigLoader.load(Map.of(), Map.of()).config().replica())
                .identity()
                .clusterId();
        try (BackupTarget target = BackupUrl.parse(shared.toString()).open()) {
            Timeline timeline =
                    new Timeline("00000" + number + "-00000000", hasOwnFlags ? ownId : number, false, timeMs, key.id());
            timeline.write(target);
            TimelineFolder folder = new TimelineFolder(target, timeline, key);
            folder.writeEmpty(TimelineFolder.nameOfWriter(number));
            new EffectWriter(folder, 1, 1, new EffectCodec(), new Random(1))
                    .finish(new BackupFile.Base(new Point(1, 1, timeMs), 0, 0));
        }
        return shared;
    }

    @Test
    void the_advice_passes_over_the_later_timeline_of_another_cluster_and_works_once() throws Exception {
        addTimeline(1, true, 1_000);
        Path shared = addTimeline(2, false, 9_000_000);

        String value = founding(shared, "").obstacle().orElseThrow().replaceFirst(".*--initial-restore=", "");

        assertThat(value).contains("@000001-");
        assertThat(founding(shared, value).obstacle()).isEmpty();
        addTimeline(3, true, 10_000_000);
        assertThat(founding(shared, value).obstacle().orElseThrow()).containsPattern("--initial-restore=\\S+@000003-");
    }

    @Test
    void the_advice_chooses_nothing_if_a_drill_with_the_same_flags_may_have_written_last() throws Exception {
        addTimeline(1, true, 1_000);
        Path shared = addTimeline(2, true, 9_000);

        assertThat(founding(shared, "").obstacle().orElseThrow())
                .contains("@000001-", "@000002-")
                .doesNotContain("--initial-restore=");
    }

    @Test
    void the_advice_chooses_nothing_among_several_clusters_with_other_flags() throws Exception {
        addTimeline(1, false, 1_000);
        Path shared = addTimeline(2, false, 9_000_000);

        assertThat(founding(shared, "").obstacle().orElseThrow())
                .contains("several clusters may have written there", "@000001-", "@000002-");
    }

    @ParameterizedTest
    @CsvSource({"member:default, the present time", "member:default@1970-01-01T00:00:00Z, the present time"})
    void a_survivor_needs_a_time(String value, String message) {
        assertThatThrownBy(() -> founding(backup(), value)).hasMessageContaining(message);
    }
}
