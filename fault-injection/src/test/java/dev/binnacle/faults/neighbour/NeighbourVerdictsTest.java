package dev.binnacle.faults.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.run.RunVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class NeighbourVerdictsTest {
    private final ServiceRecord record = new ServiceRecord("neighbour-hot-key");

    @Test
    void the_summary_has_the_worst_wait_and_a_loss_is_a_violation() {
        record.served("a read at n2", 700_000_000);
        record.served("a put at n1", 3_000_000);
        assertThat(record.result(1, List.of()).summary()).isEqualTo("The worst wait was 700 ms, for a read at n2.");

        record.lost("The client of n1 has lost its lease.");

        assertThat(record.result(1, List.of()).verdict()).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void a_trial_in_which_either_client_did_nothing_does_not_pass() {
        assertThat(record.result(1, List.of()).verdict()).isEqualTo(RunVerdict.UNKNOWN);
        record.served("a put at n1", 1);
        assertThat(record.result(0, List.of()).verdict()).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void the_peak_of_memory_counts_without_the_pages_of_files() {
        try (MemoryPeak memory = new MemoryPeak()) {
            assertThat(memory.result(2).verdict()).isEqualTo(RunVerdict.UNKNOWN);
            memory.add("n1", "RssAnon:\t 2000 kB\nRssFile:\t 9000 kB\nVmPTE:\t 48 kB\n");
            memory.add("n2", "RssAnon:\t 10 kB\n");

            assertThat(memory.result(2).verdict()).isEqualTo(RunVerdict.VALID);
            assertThat(memory.result(1).verdict()).isEqualTo(RunVerdict.INVALID);
        }
    }
}
