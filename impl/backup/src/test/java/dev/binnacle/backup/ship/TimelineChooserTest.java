package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member has the data dir 1, has met the data dir 2, and belongs to the cluster 7. */
class TimelineChooserTest {
    private final TestMember member = new TestMember();
    private final RecordingTarget target = member.target;
    private final TimelineChooser chooser = new TimelineChooser(member.context());

    TimelineChooserTest() {
        member.identity = new BackupSource.Identity(7, false, 1, Set.of(1L, 2L), false);
    }

    private TestTimeline timeline(int number, long... writerIds) throws IOException {
        return TestTimeline.create(target, number).writtenBy(writerIds);
    }

    /** The number of the chosen timeline, or 0. */
    private int find() throws IOException {
        return chooser.find().map(folder -> folder.timeline().number()).orElse(0);
    }

    /** Gives it a file of this moment. */
    private static void write(TestTimeline timeline) throws IOException {
        timeline.start(pointAt(1, 0));
    }

    @Test
    void a_new_timeline_describes_the_cluster_and_has_all_members_as_writers() throws IOException {
        assertThat(find()).isZero();

        chooser.create();

        TimelineFolder folder = chooser.find().orElseThrow();
        String name = folder.timeline().name();
        assertThat(folder.timeline()).isEqualTo(new Timeline(name, 7, false, START_MS, 0));
        assertThat(folder.writers()).containsExactlyInAnyOrder(1L, 2L);
        assertThat(chooser.all()).containsExactly(folder);
        assertThat(chooser.ownNames()).containsExactly(name);
        assertThat(chooser.lacksDescription(folder)).isFalse();
    }

    @Test
    void the_newest_own_timeline_is_chosen_that_has_no_fork() throws IOException {
        TestTimeline first = timeline(1, 1);
        TestTimeline second = timeline(2, 1);
        new TestTimeline(target, new Timeline("000004-0000000a", 8, false, START_MS, 0), KEY).writtenBy(1);
        timeline(5, 9);
        assertThat(find()).isEqualTo(2);

        chooser.onFork(second.folder().timeline());
        assertThat(find()).isEqualTo(1);

        chooser.onFork(first.folder().timeline());
        assertThat(find()).isZero();
        chooser.create();
        assertThat(find()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void a_member_enters_itself_into_the_timeline_of_one_that_it_has_met(long writerId, int putCount)
            throws IOException {
        TestTimeline timeline = timeline(1, writerId);
        target.forgetRequests();

        assertThat(find()).isOne();

        assertThat(target.takeRequests("^put")).hasSize(putCount);
        assertThat(timeline.folder().writers()).contains(1L);
    }

    @Test
    void unchanged_timelines_cost_one_listing_and_stay_the_same_folders_when_another_comes() throws IOException {
        timeline(1, 1);
        TimelineFolder folder = chooser.find().orElseThrow();
        target.forgetRequests();

        assertThat(find()).isOne();
        assertThat(target.takeRequests("")).containsExactly("list timelines/");

        timeline(2, 9);
        assertThat(chooser.find()).containsSame(folder);
        assertThat(chooser.all()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, false, 0", "2, 1, true, 0", "2, 1, false, 2"})
    void the_writers_of_a_foreign_timeline_are_read_again_only_while_it_may_turn_out_to_be_the_own(
            int foreignNumber, int ownNumber, boolean isRemembered, int readCount) throws IOException {
        TestTimeline foreign = timeline(foreignNumber, 9);
        TestTimeline own = timeline(ownNumber, 1);
        if (isRemembered) {
            chooser.remember(own.folder());
        }
        assertThat(find()).isEqualTo(ownNumber);
        assertThat(find()).isEqualTo(ownNumber);
        target.forgetRequests();

        assertThat(find()).isEqualTo(ownNumber);

        assertThat(target.takeRequests(foreign.name() + "/writers/")).hasSize(readCount);
    }

    @Test
    void a_timeline_becomes_the_own_one_when_the_member_meets_its_writer() throws IOException {
        timeline(1, 1);
        chooser.remember(chooser.find().orElseThrow());
        write(timeline(2, 9));
        assertThat(find()).isOne();
        assertThat(find()).isOne();

        member.identity = new BackupSource.Identity(7, false, 1, Set.of(1L, 9L), false);

        assertThat(find()).isEqualTo(2);
    }

    @Test
    void a_timeline_that_gets_a_known_writer_later_is_continued() throws IOException {
        TestTimeline timeline = timeline(1, 9);
        write(timeline);
        assertThat(find()).isZero();
        assertThat(find()).isZero();

        timeline.writtenBy(2);

        assertThat(find()).isOne();
    }

    @Test
    void a_remembered_timeline_is_the_own_one_without_writers_and_its_loss_is_refused() throws IOException {
        chooser.remember(timeline(1).folder());
        assertThat(find()).isOne();

        target.lose("");

        RefusedTargetException refusal = catchThrowableOfType(RefusedTargetException.class, chooser::find);
        assertThat(refusal).hasMessageStartingWith("memory:backup has lost the timeline 000001-0000000a");
        assertThat(refusal.reason()).isEqualTo(RefusedTargetException.Reason.LOST);
    }

    @ParameterizedTest
    @CsvSource({"1, 9, true", "3, 9, true", "3, 8, false"})
    void the_cluster_that_was_first_keeps_the_target_also_with_a_later_timeline(
            int activeNumber, long laterWriterId, boolean isRefused) throws IOException {
        List<TestTimeline> timelines = List.of(timeline(1, 9), timeline(2, 1), timeline(3, laterWriterId));

        write(timelines.get(activeNumber - 1));

        if (isRefused) {
            assertThatThrownBy(chooser::find).hasMessageContaining("is writing to timeline " + activeNumber);
        } else {
            assertThat(find()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 10, restore this cluster from that backup",
        "false, false, 7, restore this cluster from that backup",
        "true, true, 10, add --new-timeline if this cluster was restored from it"
    })
    void no_timeline_is_begun_after_that_of_another_cluster(
            boolean isEtcd, boolean wasEtcd, long clusterId, String remedy) throws IOException {
        member.identity = new BackupSource.Identity(7, isEtcd, 1, Set.of(1L), false);
        new TestTimeline(target, new Timeline("000001-0000000a", clusterId, wasEtcd, START_MS, 0), KEY).writtenBy(9);
        assertThat(find()).isZero();

        assertThatThrownBy(chooser::create)
                .isInstanceOf(RefusedTargetException.class)
                .hasMessage("memory:backup has the backup of another cluster (id " + Long.toHexString(clusterId)
                        + "); choose another URL, or " + remedy);
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, true, true", "false, false, false"})
    void a_timeline_may_follow_if_the_cluster_was_restored_or_was_etcd_or_no_writer_is_left(
            boolean isRestored, boolean wasEtcd, boolean hasWriter) throws IOException {
        member.identity = new BackupSource.Identity(7, false, 1, Set.of(1L), isRestored);
        write(new TestTimeline(target, new Timeline("000001-0000000a", 7, wasEtcd, START_MS, 0), KEY)
                .writtenBy(hasWriter ? new long[] {9} : new long[0]));
        assertThat(find()).isZero();
        assertThatThrownBy(chooser::create).hasMessageContaining("another cluster is writing");

        member.skip(5_000);
        chooser.create();

        assertThat(find()).isEqualTo(2);
    }

    @Test
    void a_timeline_without_a_description_counts_if_it_has_a_base_and_is_described_again() throws IOException {
        TestTimeline timeline = timeline(1, 1).run(pointAt(3));
        timeline.base(pointAt(4));
        timeline(2, 1);
        target.lose("timelines/");

        TimelineFolder folder = chooser.find().orElseThrow();
        assertThat(chooser.all()).containsExactly(folder);
        assertThat(chooser.lacksDescription(folder)).isTrue();
        assertThat(chooser.find()).containsSame(folder);

        chooser.describe(folder);

        assertThat(TimelineFolder.open(target, timeline.name(), KEY, damage -> {})
                        .timeline())
                .isEqualTo(new Timeline(timeline.name(), 7, false, START_MS + 3_000, 0));
    }

    @Test
    void a_foreign_timeline_is_opened_again_until_it_has_a_description() throws IOException {
        TestTimeline timeline = timeline(1, 9).run(pointAt(3));
        target.lose("timelines/");
        assertThat(find()).isZero();

        timeline.folder().timeline().write(target);

        assertThat(find()).isZero();
        assertThat(chooser.all().get(0).timeline().isDescribed()).isTrue();
    }

    @Test
    void a_deleted_timeline_is_forgotten() throws IOException {
        TestTimeline old = timeline(1, 1);
        TestTimeline current = timeline(2, 1);
        assertThat(find()).isEqualTo(2);

        target.lose(old.name());

        assertThat(find()).isEqualTo(2);
        assertThat(chooser.ownNames()).containsExactly(current.name());
        assertThat(chooser.all()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 1", "false, 9"})
    void a_member_without_the_key_neither_begins_a_timeline_nor_returns_to_a_plain_one(boolean wasPlain, long writerId)
            throws IOException {
        if (wasPlain) {
            timeline(1, 1);
        }
        TestTimeline.create(target, 2, START_MS, KEY).writtenBy(writerId);

        RefusedTargetException refusal = catchThrowableOfType(RefusedTargetException.class, chooser::find);

        assertThat(refusal.reason()).isEqualTo(RefusedTargetException.Reason.NO_KEY);
        assertThat(refusal).hasMessageContaining("is encrypted, but this process has no --backup-key-file");
    }

    @Test
    void the_encrypted_timeline_of_a_drill_does_not_stop_a_plain_backup() throws IOException {
        timeline(1, 1);
        TestTimeline.create(target, 2, START_MS, KEY).writtenBy(9);

        assertThat(find()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void a_member_with_a_new_key_begins_a_timeline_with_it(boolean wasPlain) throws IOException {
        BackupKey newKey = BackupKey.of("n".repeat(32).getBytes(StandardCharsets.UTF_8));
        TestTimeline.create(target, 1, START_MS, wasPlain ? BackupKey.NONE : KEY)
                .writtenBy(1);
        TimelineChooser withKey = new TimelineChooser(
                member.context(new ShippingSetup(target, newKey, TestMember.POLICY, KnownTimeline.inMemory())));
        assertThat(withKey.find()).isEmpty();

        withKey.create();

        assertThat(withKey.find().orElseThrow().timeline().keyId()).isEqualTo(newKey.id());
    }
}
