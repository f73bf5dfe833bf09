package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashWriterTest {
    private static final BackupFile.Base BASE = new BackupFile.Base(pointAt(1, 0), 0, 0);

    private final TestMember member = new TestMember();
    private final TestTimeline timeline;
    private final ChangeChain chain;
    private final HashWriter hashes;

    HashWriterTest() throws IOException {
        ShippingContext context = member.context();
        timeline = TestTimeline.create(member.target, 1);
        chain = new ChangeChain(context, timeline.folder(), file -> {});
        chain.startAt(member.newest());
        hashes = new HashWriter(context, chain, member.executor);
    }

    /** Ships a change, and returns whether its hash was written. */
    private boolean hashesChange(boolean isAtRest) throws IOException {
        chain.shipNext(member.apply());
        hashes.beginIfDue(member.newest(), isAtRest);
        return hashes.writeIfReady(BASE);
    }

    private void assertNextHashAfter(long pauseMs, boolean isAtRest) throws IOException {
        member.skip(pauseMs - 1);
        assertThat(hashesChange(isAtRest)).isFalse();
        member.skip(1);
        assertThat(hashesChange(isAtRest)).isTrue();
    }

    @Test
    void the_first_hash_begins_at_once_and_is_written_when_it_is_computed() throws IOException {
        member.executor.hold();
        assertThat(hashes.isBusy()).isFalse();
        hashes.beginIfDue(member.newest(), false);
        member.skip(TestMember.HOUR_MS);
        hashes.beginIfDue(member.newest(), false);
        assertThat(hashes.isBusy()).isTrue();
        assertThat(hashes.writeIfReady(BASE)).isFalse();

        member.executor.release();

        assertThat(hashes.isBusy()).isFalse();
        assertThat(hashes.writeIfReady(BASE)).isTrue();
        assertThat(member.hashCount).isOne();
        assertThat(timeline.folder().list(FileKind.HASHES))
                .containsExactly(new BackupFile.Hash(pointAt(1, TestMember.HOUR_MS), 1));
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 0, 60000",
        "true, false, 0, 300000",
        "true, true, 0, 3000",
        "false, true, 7000000, 7000",
        "false, false, 90000000, 90000"
    })
    void the_pause_between_hashes_depends_on_the_load_the_size_and_the_price(
            boolean isBilled, boolean isAtRest, long sizeBytes, long pauseMs) throws IOException {
        member.target.setBilled(isBilled);
        member.sizeBytes = sizeBytes;
        assertThat(hashesChange(isAtRest)).isTrue();

        assertNextHashAfter(pauseMs, isAtRest);
    }

    @Test
    void a_store_that_often_rests_gets_a_burst_of_hashes_and_then_one_a_minute() throws IOException {
        member.target.setBilled(true);
        assertThat(hashesChange(true)).isTrue();
        for (int i = 0; i < 19; i++) {
            member.skip(3_000);
            assertThat(hashesChange(true)).isTrue();
        }
        assertNextHashAfter(3_000, true);

        assertNextHashAfter(3_000, true);
        assertNextHashAfter(57_001, true);
    }

    @Test
    void a_state_is_hashed_again_only_after_a_new_base() throws IOException {
        assertThat(hashesChange(true)).isTrue();
        member.skip(TestMember.HOUR_MS);
        hashes.beginIfDue(member.newest(), true);
        assertThat(hashes.writeIfReady(BASE)).isFalse();

        hashes.onBase();
        hashes.beginIfDue(member.newest(), false);

        assertThat(hashes.writeIfReady(BASE)).isTrue();
    }

    @Test
    void a_hash_waits_for_the_changes_through_its_point() throws IOException {
        hashes.beginIfDue(member.apply(), false);
        assertThat(hashes.writeIfReady(BASE)).isFalse();

        chain.shipNext(member.newest());

        assertThat(hashes.writeIfReady(BASE)).isTrue();
        assertThat(timeline.indexesOf(FileKind.HASHES)).containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 2", "true,"})
    void a_hash_that_has_failed_or_has_no_base_is_dropped_and_soon_replaced(boolean hasHash, @Nullable Long baseIndex)
            throws IOException {
        member.hasHash = hasHash;
        hashes.beginIfDue(member.newest(), false);

        assertThat(hashes.writeIfReady(baseIndex == null ? null : new BackupFile.Base(pointAt(baseIndex), 0, 0)))
                .isFalse();

        member.hasHash = true;
        assertNextHashAfter(3_000, false);
    }
}
