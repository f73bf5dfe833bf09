package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.RecordingTarget;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTest {
    private final TimelineFolder folder =
            new TimelineFolder(new RecordingTarget(), new Timeline("000001-0000000a", 7, false, 0, 0), KEY);

    /** @param changes each as {@code FROM-TO/START} */
    private List<Run> runsOf(String bases, String changes, long keptFromIndex) {
        return Run.of(
                folder,
                wordsOf(bases)
                        .map(word -> new BackupFile.Base(pointAt(Long.parseLong(word)), 0, 0))
                        .toList(),
                wordsOf(changes).map(RunTest::changesOf).toList(),
                keptFromIndex);
    }

    private static Stream<String> wordsOf(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty());
    }

    private static BackupFile.Changes changesOf(String word) {
        long[] numbers =
                Stream.of(word.split("[-/]", -1)).mapToLong(Long::parseLong).toArray();
        return new BackupFile.Changes(pointAt(numbers[1]), 0, numbers[0], numbers[2], 0, false);
    }

    private static String describe(Run run) {
        return (run.missingFiles().isPresent() ? "missing " : "") + run.first().index() + "-"
                + run.last().index() + " b" + run.bases().size() + " f"
                + run.changes().size();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 5 | 3-5/1 1-3/1 1-1/1 | -1 | [1-5 b2 f3]",
                "2 | 1-3/1 1-4/1 1-1/1 2-4/1 3-5/1 | -1 | [2-5 b1 f3]",
                "'' | 3-5/1 5-7/1 | -1 | [5-7 b0 f2]",
                "1 7 | 1-3/1 7-7/7 7-9/7 | -1 | [1-3 b1 f1, 7-9 b1 f2]",
                "1 | 1-3/1 7-7/7 | -1 | [1-3 b1 f1, 7-7 b0 f1]",
                "1 7 | 1-3/1 7-9/7 | -1 | [1-3 b1 f1, 7-9 b1 f1]",
                "1 | 1-3/1 7-9/7 | -1 | [1-3 b1 f1, missing 9-9 b0 f1]",
                "1 7 | 1-3/1 5-7/1 | 4 | [1-3 b1 f1, missing 7-7 b1 f1]",
                "1 7 | 1-3/1 5-7/1 | 5 | [1-3 b1 f1, 7-7 b1 f1]",
                "1 1 3 9 9 | 5-7/1 | -1 | [1-1 b2 f0, 3-3 b1 f0, missing 7-7 b0 f1, 9-9 b2 f0]"
            })
    void files_form_runs_and_only_a_gap_that_nobody_has_reported_or_wanted_is_missing(
            String bases, String changes, long keptFromIndex, String runs) {
        assertThat(runsOf(bases, changes, keptFromIndex)).map(RunTest::describe).hasToString(runs);
    }

    @ParameterizedTest
    @CsvSource({"1, 1-3/1 5-7/1, changes/.*003_", "1 4, 1-3/1 5-7/1, bases/.*004_"})
    void missing_files_are_named_by_their_neighbours(String bases, String changes, String before) {
        List<Run> runs = runsOf(bases, changes, -1);

        assertThat(runs.getLast().missingFiles().orElseThrow())
                .matches("the files between 000001-0000000a/" + before + "\\S+ and \\S+007_\\S+ are missing");
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true", "5, true", "6, false"})
    void a_run_has_the_revisions_from_its_first_base_to_its_end(long revision, boolean has) {
        assertThat(runsOf("3", "1-5/1", -1).get(0).has(revision)).isEqualTo(has);
    }
}
