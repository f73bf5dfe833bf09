package dev.binnacle.faults.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.Watch;
import java.util.List;
import org.junit.jupiter.api.Test;

class FutureWatchWorkloadTest {
    private static Watch watchFrom10(long notifiedRevision) {
        return new Watch("a", "b", 10, true, List.of(new Watch.Response(notifiedRevision, List.of(), true, 0)));
    }

    @Test
    void a_notification_after_which_the_client_would_resume_before_its_start_is_a_violation() {
        assertThat(FutureWatchWorkload.earlyNotification(watchFrom10(8)))
                .contains("a watch from revision 10 received a progress notification of the earlier revision 8.");
    }

    @Test
    void a_notification_of_the_revision_before_the_start_is_allowed() {
        assertThat(FutureWatchWorkload.earlyNotification(watchFrom10(9))).isEmpty();
    }
}
