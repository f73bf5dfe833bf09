package dev.binnacle.system.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.conventions.SourceTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordingTest {
    private static final Holding LEASE = holding("lease", Outcome.GOES_ON);
    private static final Holding WATCH = holding("watch", Outcome.GOES_ON);
    private static final Holding LOST_WATCH = holding("watch", Outcome.SILENT);

    private static Holding holding(String name, Outcome outcome) {
        return new Holding(name, Holding.Kind.WATCH, false, () -> outcome, () -> "");
    }

    private static Recording recordingOf(Holding... onEtcd) {
        return new Recording(Recording.textOf("drop", List.of(onEtcd)).lines().toList());
    }

    private static List<String> faultsOfLostWatch(Recording recording) {
        return new Comparison(List.of(LEASE, LOST_WATCH), Map.of("etcd", recording.holdingsOf("drop"))).faults();
    }

    @Test
    void only_what_went_on_with_etcd_is_required() {
        assertThat(faultsOfLostWatch(recordingOf(LEASE, WATCH)))
                .containsExactly("watch: silent, but goes on with [etcd]. ");
        assertThat(faultsOfLostWatch(recordingOf(LEASE, LOST_WATCH))).isEmpty();
    }

    @Test
    void a_recording_that_does_not_fit_the_sequence_judges_nothing() {
        Recording recording = recordingOf(LEASE, WATCH);

        assertThat(recording.gapsFor("drop", List.of(LEASE, WATCH))).isEmpty();
        assertThat(recording.gapsFor("drop", List.of(LEASE)))
                .containsExactly("watch: is recorded, but no program holds it");
        assertThat(recording.gapsFor("drop,drop", List.of(LEASE, WATCH)))
                .singleElement()
                .asString()
                .contains("lacks this sequence");
    }

    @Test
    void each_sequence_of_the_sample_is_recorded() throws IOException {
        Recording recording = Recording.read(SourceTree.ROOT);

        assertThat(Sequence.select("sample"))
                .allSatisfy(sequence -> assertThat(recording.holdingsOf(sequence.name()))
                        .as("the lines of %s in %s", sequence.name(), Recording.FILE)
                        .isNotEmpty());
    }
}
