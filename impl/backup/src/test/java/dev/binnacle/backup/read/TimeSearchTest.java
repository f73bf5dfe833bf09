package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.leaseAt;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A history is written as the times of its points in seconds, with a slash between files and a hash sign between runs.
 * Letters mark a point as Late, Doubted, with a Base, with only a change of a Table, or with No change. Its indexes
 * count from 1.
 */
class TimeSearchTest {
    private static final long NOW_MS = START_MS + 1_000_000;

    private final RecordingTarget target = new RecordingTarget();
    private Point last = new Point(0, 0, 0);

    private TimeSearch searchOf(String history, long createdAtMs) throws IOException {
        TestTimeline timeline = TestTimeline.create(target, 1, createdAtMs, BackupKey.NONE);
        for (String run : history.split("#", -1)) {
            List<String> files = List.of(run.split("/", -1));
            timeline.start(next(timeline, files.get(0)));
            for (String file : files.subList(1, files.size())) {
                addFile(timeline, List.of(file.split(" ", -1)));
            }
        }
        Catalog catalog = Catalog.read(target, BackupKey.NONE);
        target.forgetRequests();
        return new TimeSearch(catalog, catalog.timelines().get(0), NOW_MS, ReadOptions.ON_THIS_THREAD);
    }

    private void addFile(TestTimeline timeline, List<String> words) throws IOException {
        List<Point> points = new ArrayList<>();
        for (String word : words) {
            points.add(next(timeline, word));
        }
        timeline.add(last, file -> {
            for (int i = 0; i < words.size(); i++) {
                Point point = points.get(i);
                if (words.get(i).contains("T")) {
                    file.onTableChange(leaseAt(point.index(), point.revision()));
                } else if (!words.get(i).contains("N")) {
                    file.onRecord(0, recordOf(point.revision()));
                }
                file.onPoint(point);
            }
        });
    }

    private Point next(TestTimeline timeline, String word) throws IOException {
        last = new Point(
                last.index() + 1,
                last.revision() + (word.contains("T") || word.contains("N") ? 0 : 1),
                START_MS + 1000 * Long.parseLong(word.replaceAll("[A-Z]", "")),
                word.contains("D") ? Timing.DOUBTED : word.contains("L") ? Timing.LATE : Timing.EXACT);
        if (word.contains("B")) {
            timeline.base(last);
        }
        return last;
    }

    private TimeSearch.Result find(String history, long seconds) throws IOException {
        return searchOf(history, START_MS).find(START_MS + 1000 * seconds).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "0B/10 20/30, 0, 1, false",
        "0B/10 20/30, 9, 1, false",
        "0B/10 20/30, 10, 2, false",
        "0B/10 20/30, 20, 3, false",
        "0B/10 20/30, 30, 4, true",
        "0B/10 20 11 30, 12, 2, false",
        "0B/10 20L/30, 20, 3, false",
        "0B/10 20LN/30, 15, 2, false",
        "0B/10 20LN, 15, 2, true",
        "0B/10 20N 30L, 15, 2, false",
        "0B/10 20DN/30, 15, 2, false",
        "0B/10D 20 30, 25, 3, false",
        "0B/10D/20D/30D 35 40, 36, 5, false",
        "0B/500D/10/20, 15, 3, false",
        "0B/10/9/20, 9, 1, false",
        "0/10B 20LN/30, 15, 2, false",
        "0/10TB 20LN/30, 15, 2, false",
        "0/5D 10B 20, 15, 3, false",
        "0B/10#50B/60, 20, 2, true",
        "0B/10#50B/60, 55, 3, false",
        "0B/10/20/5/15/25, 30, 6, true",
        "0B/10/60/100/140/180/130/170/210, 5, 1, false",
        "0B/10/60/100/140/180/130/170/210, 215, 9, true",
        "0B/40/80/30/70/110/150/200/210, 200, 8, false",
        "0B/50/90/130/170/120/160/210/220, 55, 2, false"
    })
    void the_state_at_a_time_is_the_last_known_point_before_it(String history, long seconds, long index, boolean isEnd)
            throws IOException {
        TimeSearch.Result result = find(history, seconds);

        assertThat(result.doubt()).isEmpty();
        assertThat(result.point().index()).isEqualTo(index);
        assertThat(result.isEnd()).isEqualTo(isEnd);
        assertThat(result.run().has(result.point().revision())).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0B/10 20L/30 | 15 | 2 | the changes through revision 3 .* were recorded late",
                "0B/10 20LT/30 | 15 | 2 | were recorded late",
                "0B/10 20D/30 | 15 | 2 | the times of the next changes are not known",
                "0B/10 20D 25DN | 99 | 2 | the times of the next changes are not known",
                "0B/10/20/5/15/25 | 12 | 2 | that time more than once, also after revision 4",
                "0B/10/20/5/15/25 | 7 | 1 | that time more than once, also after revision 4",
                "0B/10/20/5/15/25 | 2 | 1 | ^a clock was wrong around that time, as the time of revision 4",
                "20B/30/5/8 | 6 | 3 | ^a clock was wrong around that time, as the time of revision 1",
                "0B/10/60/100/140/180/130/170/210 | 15 | 2 | it was set back at revision 7",
                "0B/10/60/100/140/180/130/170/210 | 65 | 3 | it was set back at revision 7",
                "0B/40/80/30/70/110/150/200/210 | 160 | 7 | it was set back at revision 4"
            })
    void a_late_a_doubted_or_a_contradicted_time_leaves_a_doubt(String history, long seconds, long index, String doubt)
            throws IOException {
        TimeSearch.Result result = find(history, seconds);

        assertThat(result.point().index()).isEqualTo(index);
        assertThat(result.doubt().orElseThrow()).containsPattern(doubt);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10B/20", "0DB/10"})
    void nothing_is_found_before_the_first_known_time(String history) throws IOException {
        assertThat(searchOf(history, START_MS).find(START_MS + 9_999)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0B/10/20/30/40, 15, 1", "0B/10/20/30/40, 20, 1", "0B/1/10D/20D/30D/40/50, 5, 2", "0B/1D/2D/3D, 5, 1"})
    void only_the_files_that_can_settle_the_matter_are_read(String history, long seconds, int fileCount)
            throws IOException {
        find(history, seconds);

        assertThat(target.takeRequests("^get")).hasSize(fileCount);
    }

    @Test
    void a_damaged_file_is_the_doubt() throws IOException {
        TimeSearch search = searchOf("0B/10/20", START_MS);
        target.damage("0003_");

        TimeSearch.Result result = search.find(START_MS + 15_000).orElseThrow();

        assertThat(result.point().index()).isEqualTo(2);
        assertThat(result.doubt().orElseThrow()).endsWith("its checksum is wrong");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1060000, true",
        "0, 1060001, false",
        "0, -60000, true",
        "0, -60001, false",
        "1000000, 0, false",
        "1000001, 0, true"
    })
    void a_time_is_known_from_a_minute_before_the_timeline_to_a_minute_after_now(
            long createdAtMs, long timeMs, boolean isKnown) throws IOException {
        TimeSearch search = searchOf("0B", START_MS + createdAtMs);

        assertThat(search.isKnown(pointAt(1, timeMs))).isEqualTo(isKnown);
        assertThat(search.believingAll().isKnown(pointAt(1, timeMs))).isTrue();
    }

    @Test
    void the_known_times_are_those_of_the_first_base_and_of_the_files_after_it() throws IOException {
        assertThat(searchOf("0/10B/15 20/30D/40", START_MS).knownTimes())
                .containsExactly(START_MS + 10_000, START_MS + 20_000, START_MS + 40_000);
    }
}
