package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.EffectLog;
import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BaseUploadTest {
    private final TestMember member = new TestMember();
    private final TestTimeline timeline;

    BaseUploadTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1);
    }

    private CompletableFuture<BackupFile.Base> upload(BackupSource.Snapshot snapshot) {
        ShippingContext context = member.context(TestMember.policyOf(1_000, 1, 1 << 20));
        return BaseUpload.start(context, timeline.folder(), snapshot, member.executor);
    }

    private String contentOf(BackupFile.Base base) throws IOException {
        EffectLog log = new EffectLog();
        new EffectReader(timeline.folder(), Runnable::run, sizeBytes -> {}).readBase(base, log);
        return log.text();
    }

    @Test
    void each_piece_is_a_task_and_the_last_one_closes_the_state() throws IOException {
        member.executor.hold();
        CompletableFuture<BackupFile.Base> result = upload(member.snapshotAt(pointAt(4)));
        member.executor.runNext();
        member.executor.runNext();
        assertThat(result).isNotDone();
        assertThat(member.closedCount).isZero();

        member.executor.runNext();

        assertThat(result).isCompletedWithValue(new BackupFile.Base(pointAt(4), 141, 0));
        assertThat(contentOf(result.join())).isEqualTo("r2.0 r3.0 r4.0");
        assertThat(member.closedCount).isOne();
        assertThat(member.executor.waitingCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_upload_that_fails_or_is_cancelled_closes_the_state_and_leaves_no_files(boolean isCancelled)
            throws IOException {
        member.executor.hold();
        CompletableFuture<BackupFile.Base> result = upload(member.snapshotAt(pointAt(9)));
        member.executor.runNext();
        member.executor.runNext();
        assertThat(timeline.partIndexes()).containsExactly(9L);

        if (isCancelled) {
            result.cancel(false);
        } else {
            member.target.refuse("^put");
        }
        member.executor.release();

        assertThat(result).isCompletedExceptionally();
        assertThat(member.closedCount).isOne();
        assertThat(member.target.namesWith(timeline.name() + "/")).isEmpty();
    }

    @Test
    void a_base_has_the_tables_of_a_backup_and_names_its_last_compaction() throws IOException {
        StateCopy tables = new StateCopy() {
            @Override
            public boolean readNext(Visitor visitor) throws IOException {
                visitor.onEntry(Table.META, "scheduledCompactRev".getBytes(UTF_8), revision(3));
                visitor.onEntry(Table.META, "finishedCompactRev".getBytes(UTF_8), revision(2));
                visitor.onEntry(Table.META, "term".getBytes(UTF_8), revision(7));
                visitor.onEntry(Table.MEMBERS, new byte[1], revision(8));
                visitor.onEntry(Table.LEASE, new byte[1], revision(9));
                return false;
            }

            @Override
            public void close() {}
        };

        CompletableFuture<BackupFile.Base> result = upload(new BackupSource.Snapshot(pointAt(4), tables));

        assertThat(result).isCompletedWithValueMatching(base -> base.compactRevision() == 3);
        assertThat(contentOf(result.join())).isEqualTo("t4 t4 t4");
    }

    private static byte[] revision(long main) {
        return EtcdRecordCodec.revisionKey(main, 0, false);
    }
}
