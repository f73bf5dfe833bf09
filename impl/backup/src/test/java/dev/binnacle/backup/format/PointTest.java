package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Point.Timing;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointTest {
    @ParameterizedTest
    @CsvSource({"9000, false", "4000, false", "3999, true"})
    void a_clock_steps_back_only_by_more_than_a_second(long timeMs, boolean stepsBack) {
        assertThat(pointAt(2, timeMs).stepsBackFrom(pointAt(1, 5_000))).isEqualTo(stepsBack);
    }

    @ParameterizedTest
    @CsvSource({"LATE, ''", "DOUBTED, ' by a doubted clock'"})
    void a_point_is_described_by_its_revision_and_its_time(Timing timing, String remark) {
        assertThat(new Point(5, 3, 0).with(timing).describe())
                .isEqualTo("revision 3 (1970-01-01T00:00:00Z" + remark + ")");
    }
}
