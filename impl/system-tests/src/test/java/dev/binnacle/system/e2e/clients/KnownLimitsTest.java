package dev.binnacle.system.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownLimitsTest {
    @Test
    void the_manual_names_only_cases_and_outcomes_of_the_suite() throws IOException {
        KnownLimits limits = KnownLimits.parse(Files.readString(Path.of("../..", KnownLimits.PAGE)));

        assertThat(limits.rows()).isNotEmpty().allSatisfy(row -> {
            assertThat(Cases.all()).map(Cases.Case::name).containsAll(row.cases());
            assertThat(Stream.of(Outcome.values()).map(Outcome::label)).contains(row.outcome());
        });
    }

    @Test
    void a_row_excuses_only_its_own_client_case_subject_and_outcome() {
        KnownLimits limits = KnownLimits.parse("| `etcd3gw` | watch: silent | `stopped` | as for `learner` |");

        assertThat(limits.names("etcd3gw", "stopped", "watch", Outcome.SILENT)).isTrue();
        assertThat(limits.names("go-3.5", "stopped", "watch", Outcome.SILENT)).isFalse();
        assertThat(limits.names("etcd3gw", "learner", "watch", Outcome.SILENT)).isFalse();
        assertThat(limits.names("etcd3gw", "stopped", "lease", Outcome.SILENT)).isFalse();
        assertThat(limits.names("etcd3gw", "stopped", "watch", Outcome.GAP)).isFalse();
    }
}
