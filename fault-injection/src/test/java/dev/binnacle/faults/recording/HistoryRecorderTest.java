package dev.binnacle.faults.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryRecorderTest {
    /** Otherwise a run without writes waits for an event of revision 1, and blames the members. */
    @Test
    void the_revision_of_the_empty_store_has_no_events(@TempDir Path directory) throws IOException {
        try (HistoryRecorder recorder = new HistoryRecorder(directory, new RunClock(), new OperationStatistics())) {
            assertThat(recorder.firstRevisionWithEvents()).isEqualTo(2);
        }
    }
}
