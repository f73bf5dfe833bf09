package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeChainTest {
    private final TestMember member = new TestMember();
    private final List<BackupFile.Changes> written = new ArrayList<>();
    private final TestTimeline timeline;
    private final ChangeChain chain;

    /** A file is full at 144 bytes, which two revisions have. */
    ChangeChainTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1);
        ShippingContext context = member.context(TestMember.policyOf(1_000, 9, 1 << 20));
        chain = new ChangeChain(context, timeline.folder(), file -> written.add(file.file()));
    }

    private static long fingerprintOf(long revision) {
        return BackupKey.NONE.fingerprint(recordOf(revision));
    }

    @Test
    void each_file_continues_the_head_until_it_is_full_and_frees_the_journal() throws IOException {
        Point start = member.applyThrough(2);
        chain.startAt(start);
        Point newest = member.applyThrough(5);

        assertThat(chain.shipNext(newest)).isTrue();
        assertThat(member.journal().oldestIndex()).isEqualTo(5);
        assertThat(chain.shipNext(newest)).isFalse();

        assertThat(written)
                .containsExactly(
                        BackupFile.Changes.startAt(start, fingerprintOf(2)),
                        new BackupFile.Changes(pointAt(4, 3_000), 144, 2, 2, fingerprintOf(4), false),
                        new BackupFile.Changes(newest, 72, 4, 2, fingerprintOf(5), false))
                .isEqualTo(timeline.folder().list(FileKind.CHANGES));
        assertThat(chain.head()).isEqualTo(written.get(2));
        assertThat(chain.sizeBytes()).isEqualTo(216);
    }

    @Test
    void a_point_that_a_newer_one_has_replaced_gets_no_file_and_still_waits() throws IOException {
        chain.startAt(member.newest());
        Point replaced = member.apply();
        member.apply();

        assertThat(chain.shipNext(replaced)).isTrue();

        assertThat(written).hasSize(1);
    }

    @Test
    void a_file_that_fails_between_its_parts_leaves_none_and_keeps_the_head() throws IOException {
        chain.startAt(member.newest());
        member.apply();
        member.apply();
        Point newest = member.apply();
        member.target.refuse("^put .*/parts/.*/1$");

        assertThatIOException().isThrownBy(() -> chain.shipNext(newest));

        assertThat(timeline.partIndexes()).isEmpty();
        assertThat(chain.head()).isEqualTo(written.get(0));
    }

    @Test
    void the_last_file_of_another_member_becomes_the_head() throws IOException {
        Point newest = member.applyThrough(4);
        assertThat(chain.follow(newest)).isEqualTo(ChangeChain.Relation.UNCHANGED);
        assertThat(chain.head()).isNull();

        timeline.addThrough(3);
        assertThat(chain.follow(newest)).isEqualTo(ChangeChain.Relation.FOLLOWED);
        BackupFile.Changes last = timeline.add(pointAt(4));
        assertThat(chain.follow(newest)).isEqualTo(ChangeChain.Relation.FOLLOWED);

        member.target.forgetRequests();
        assertThat(chain.follow(newest)).isEqualTo(ChangeChain.Relation.UNCHANGED);
        assertThat(member.target.takeRequests("")).hasSize(1);
        assertThat(chain.head()).isEqualTo(last);
        assertThat(member.readCount).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "9, 5, 5, FOLLOWED",
        "8, 5, 5, FOLLOWED",
        "8, 4, 4, FOLLOWED",
        "8, 4, 0, FOLLOWED",
        "8, 1, 3, FOLLOWED",
        "8, 4, 3, FORKED",
        "8, 6, 0, FORKED",
        "9, 4, 0, FORKED",
        "10, 5, 0, AHEAD"
    })
    void a_file_is_followed_only_if_its_revision_and_its_record_fit_the_history(
            long index, long revision, long recordRevision, ChangeChain.Relation relation) throws IOException {
        member.applyThrough(5);
        long fingerprint = recordRevision == 0 ? 0 : fingerprintOf(recordRevision);
        BackupFile.Changes file = new BackupFile.Changes(new Point(index, revision, 0), 0, 1, 1, fingerprint, false);

        assertThat(chain.follow(file, new Point(9, 5, 0))).isEqualTo(relation);

        assertThat(chain.head()).isEqualTo(relation == ChangeChain.Relation.FOLLOWED ? file : null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0003_", "changes/"})
    void a_target_that_has_lost_the_head_has_shrunk(String lost) throws IOException {
        timeline.addThrough(3);
        chain.follow(member.applyThrough(3));

        member.target.lose(lost);

        assertThat(chain.follow(member.newest())).isEqualTo(ChangeChain.Relation.SHRUNK);
        assertThat(chain.head()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"4, FORKED, 1", "5, AHEAD, 2", ", AHEAD, 2"})
    void a_target_that_is_ahead_is_a_fork_only_if_a_later_read_shows_fewer_commits(
            @Nullable Long committedIndex, ChangeChain.Relation relation, int readCount) throws IOException {
        timeline.addThrough(5);
        assertThat(chain.follow(member.newest())).isEqualTo(ChangeChain.Relation.AHEAD);
        timeline.addThrough(9);
        assertThat(chain.follow(member.newest())).isEqualTo(ChangeChain.Relation.AHEAD);

        if (committedIndex == null) {
            member.read.completeExceptionally(new IOException("no leader"));
        } else {
            member.read.complete(committedIndex);
        }

        assertThat(chain.follow(member.newest())).isEqualTo(relation);
        assertThat(member.readCount).isEqualTo(readCount);
    }
}
