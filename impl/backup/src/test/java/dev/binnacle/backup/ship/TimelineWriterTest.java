package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineWriterTest {
    private final TestMember member = new TestMember();
    private final RecordingTarget target = member.target;
    private final ShippingStatus status = new ShippingStatus(member.context());
    private final TestTimeline timeline;

    TimelineWriterTest() throws IOException {
        timeline = TestTimeline.create(target, 1);
    }

    private TimelineWriter writer(ShippingPolicy policy) {
        ShippingContext context = member.context(policy);
        return new TimelineWriter(context, timeline.folder(), new TimelineChooser(context), status, member.executor);
    }

    /** Its first base is written, and its first hash begun. */
    private TimelineWriter started(ShippingPolicy policy) throws IOException {
        TimelineWriter writer = writer(policy);
        writer.bases().startRun();
        writer.advance(true, member.newest());
        return writer;
    }

    /** The requests of one step, as far as this expression is found in them. */
    private List<String> advance(TimelineWriter writer, String request) throws IOException {
        target.forgetRequests();
        writer.advance(true, member.newest());
        return target.takeRequests(request);
    }

    private boolean describes(TimelineWriter writer) throws IOException {
        target.forgetRequests();
        writer.describeIfDue();
        return !target.takeRequests("^put timelines/").isEmpty();
    }

    @Test
    void the_head_can_be_restored_once_the_first_base_is_written() throws IOException {
        TimelineWriter writer = writer(TestMember.POLICY);
        assertThat(writer.isStarting()).isFalse();
        member.executor.hold();
        writer.bases().startRun();
        assertThat(advance(writer, "")).isEmpty();
        assertThat(writer.isStarting()).isTrue();
        assertThat(writer.restorableHead()).isNull();

        member.executor.release();
        writer.advance(true, member.newest());

        assertThat(writer.isStarting()).isFalse();
        assertThat(writer.restorableHead()).isNotNull().isEqualTo(writer.chain().head());
    }

    @Test
    void the_description_is_written_first_and_again_after_a_base_a_change_of_roles_or_its_loss() throws IOException {
        TimelineWriter writer = writer(TestMember.POLICY);
        assertThat(describes(writer)).isTrue();
        assertThat(describes(writer)).isFalse();

        writer.bases().startRun();
        writer.advance(true, member.newest());
        assertThat(describes(writer)).isTrue();
        writer.onRoleChange();
        assertThat(describes(writer)).isTrue();
        writer.onDescriptionMissing();
        assertThat(describes(writer)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 1000, 10000, 10000", "true, 1000, 180000, 180000", "false, 60000, 10000, 60000"})
    void a_heartbeat_is_replaced_regularly_and_tells_when_the_next_sign_of_life_is_due(
            boolean isBilled, long intervalMs, long pauseMs, long announcedMs) throws IOException {
        target.setBilled(isBilled);
        TimelineWriter writer = started(TestMember.policyOf(intervalMs, 1_000, 1 << 20));

        member.skip(pauseMs - 1);
        assertThat(advance(writer, "alive")).isEmpty();
        member.skip(1);
        assertThat(advance(writer, "alive")).hasSize(1);

        assertThat(timeline.folder().readHeartbeat()).contains(new Heartbeat(pointAt(1, pauseMs), announcedMs));
    }

    @ParameterizedTest
    @CsvSource({"false, true, false", "true, false, false", "true, true, true"})
    void only_a_current_writer_whose_changes_are_all_shipped_writes_a_heartbeat(
            boolean isWriter, boolean isCurrent, boolean hasChanges) throws IOException {
        TimelineWriter writer = started(TestMember.POLICY);
        member.skip(10_000);
        member.isCurrent = isCurrent;
        target.forgetRequests();

        writer.advance(isWriter, hasChanges ? member.apply() : member.newest());

        assertThat(target.takeRequests("alive")).isEmpty();
    }

    @Test
    void a_base_and_a_hash_never_run_together_and_each_base_gets_a_hash() throws IOException {
        TimelineWriter writer = started(TestMember.POLICY);
        assertThat(advance(writer, "^put .*/hashes/")).hasSize(1);
        member.executor.hold();
        writer.bases().replaceSoon();
        member.skip(60_000);
        writer.chain().shipNext(member.apply());
        writer.advance(true, member.newest());
        assertThat(member.executor.waitingCount()).as("the base").isOne();
        assertThat(writer.isStarting()).isFalse();

        member.executor.runNext();
        writer.advance(true, member.newest());
        writer.bases().replaceSoon();
        writer.advance(true, member.newest());

        assertThat(member.executor.waitingCount()).as("the hash").isOne();
        assertThat(member.openedCount).isEqualTo(2);
    }

    @Test
    void a_new_base_of_an_idle_store_gets_a_hash_too() throws IOException {
        TimelineWriter writer = started(TestMember.POLICY);
        writer.bases().replaceSoon();

        writer.advance(true, member.newest());
        writer.advance(true, member.newest());

        assertThat(member.hashCount).isEqualTo(2);
    }

    @Test
    void a_store_is_hashed_when_it_rests_and_thirty_hashes_are_thinned() throws IOException {
        TimelineWriter writer = started(TestMember.POLICY);
        member.skip(3_000);
        writer.chain().shipNext(member.apply());
        writer.advance(true, member.newest());
        assertThat(member.hashCount).isOne();
        writer.advance(true, member.newest());
        assertThat(member.hashCount).isEqualTo(2);

        for (int i = 0; i < 32; i++) {
            member.skip(60_000);
            writer.chain().shipNext(member.apply());
            writer.advance(true, member.newest());
            writer.keepHouse(true);
        }

        assertThat(timeline.indexesOf(FileKind.HASHES)).hasSizeLessThan(10);
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "4, 0"})
    void changes_that_are_lost_after_the_newest_base_are_reported_and_get_a_new_base(long baseIndex, int lossCount)
            throws IOException {
        timeline.lose(timeline.addThrough(6).get(2));
        timeline.base(pointAt(baseIndex));
        TimelineWriter writer = writer(TestMember.POLICY);
        writer.chain().follow(member.applyThrough(6));
        writer.bases().find();

        writer.keepHouse(true);
        writer.keepHouse(true);
        writer.advance(true, member.newest());

        assertThat(status.gapCount()).isEqualTo(lossCount);
        assertThat(member.openedCount).isEqualTo(lossCount);
    }

    @Test
    void after_a_change_of_roles_the_files_of_others_are_merged() {
        TimelineWriter writer = writer(TestMember.POLICY);
        writer.keepHouse(true);
        target.forgetRequests();

        writer.onRoleChange();
        writer.keepHouse(true);

        assertThat(target.takeRequests("^list .*/changes/")).hasSize(1);
    }
}
