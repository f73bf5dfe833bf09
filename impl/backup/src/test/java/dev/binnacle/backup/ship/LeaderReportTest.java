package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderReportTest {
    private static final LeaderReport REPORT = new LeaderReport(
            "000001-0000000a",
            new BackupFile.Changes(pointAt(9), 72, 8, 1, 5, false),
            new BackupFile.Base(pointAt(4), 100, 2),
            1234);

    @ParameterizedTest
    @ValueSource(strings = {"", " of a later release"})
    void a_report_is_read_also_with_further_words(String more) {
        byte[] bytes = (new String(REPORT.encode(), UTF_8) + more).getBytes(UTF_8);

        assertThat(LeaderReport.decode(bytes)).contains(REPORT);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*", " 1234$", "1234$", "changes/", "bases/"})
    void bytes_that_lack_a_part_are_no_report(String missing) {
        byte[] bytes =
                new String(REPORT.encode(), UTF_8).replaceFirst(missing, "").getBytes(UTF_8);

        assertThat(LeaderReport.decode(bytes)).isEmpty();
    }
}
