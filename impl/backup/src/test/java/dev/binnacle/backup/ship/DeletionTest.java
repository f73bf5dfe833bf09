package dev.binnacle.backup.ship;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DeletionTest {
    @Test
    void files_are_deleted_a_page_at_a_time_and_counted() throws IOException {
        RecordingTarget target = new RecordingTarget();
        Deletion deletion = new Deletion(TestTimeline.create(target, 1).folder());
        for (int i = 1; i < BackupTarget.PAGE_SIZE; i++) {
            deletion.add("old");
        }
        assertThat(target.takeRequests("^delete")).isEmpty();

        deletion.add("old");
        assertThat(target.takeRequests("^delete")).hasSize(1);

        deletion.add("last");
        deletion.flush();
        deletion.flush();
        assertThat(target.takeRequests("^delete")).containsExactly("delete 000001-0000000a/last");
        assertThat(deletion.deletedCount()).isEqualTo(BackupTarget.PAGE_SIZE + 1);
    }
}
