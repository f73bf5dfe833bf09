package dev.binnacle.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedWorkTest {
    private RecordedWork work;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        work = new RecordedWork(
                Files.writeString(directory.resolve("work.tsv"), "a\t100\tas it was\nb\t0\tas it was\n"));
    }

    @Test
    void a_rise_of_a_tenth_and_any_rise_from_nothing_fail() throws IOException {
        assertThat(work.differencesTo(Map.of("a", 109L, "b", 0L))).isEmpty();
        assertThat(work.differencesTo(Map.of("a", 110L, "b", 1L)))
                .containsOnly("a rose from 100 to 110", "b rose from 0 to 1");
    }

    @Test
    void counts_that_vanish_or_were_never_recorded_fail() throws IOException {
        assertThat(work.differencesTo(Map.of("a", 0L, "c", 1L)))
                .containsOnly(
                        "a fell from 100 to 0",
                        "b is no longer counted",
                        "c is 1, and has no recorded value with a reason");
    }

    @Test
    void a_recording_needs_a_reason_and_gives_it_only_to_what_has_changed() throws IOException {
        Map<String, Long> counts = Map.of("a", 101L, "b", 5L);
        assertThatThrownBy(() -> work.record(counts, "true")).hasMessageContaining("is no reason");

        work.record(counts, "a new checksum");

        assertThat(Files.readAllLines(work.file())).containsOnly("a\t100\tas it was", "b\t5\ta new checksum");
    }
}
