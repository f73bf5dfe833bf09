package dev.binnacle.faults.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryRecorderTest {
    @Test
    void only_a_watch_with_a_response_counts_as_a_success(@TempDir Path directory) throws IOException {
        OperationStatistics statistics = new OperationStatistics();
        var members = new RecordedClient.MemberDirectory(List::of, name -> new Endpoint("127.0.0.1", 1));
        try (HistoryRecorder recorder = new HistoryRecorder(directory, new RunClock(), statistics);
                RecordedClient client = new RecordedClient(recorder, members, "watch", 0, 1)) {
            client.record(new Watch("a", "b", 0, true, List.of()), 0);
            client.record(new Watch("a", "b", 0, true, List.of(new Watch.Response(5, List.of(), true, 0))), 0);
        }

        assertThat(statistics.total().ok()).isEqualTo(1);
    }

    /** Otherwise a run without writes waits for an event of revision 1, and blames the members. */
    @Test
    void the_revision_of_the_empty_store_has_no_events(@TempDir Path directory) throws IOException {
        try (HistoryRecorder recorder = new HistoryRecorder(directory, new RunClock(), new OperationStatistics())) {
            assertThat(recorder.firstRevisionWithEvents()).isEqualTo(2);
        }
    }
}
