package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClockedTargetTest {
    private final TestMember member = new TestMember();
    private final ClockedTarget target = new ClockedTarget(member.target, member.clock);

    @ParameterizedTest
    @CsvSource({"0, false", "30000, false", "-30000, false", "30001, true", "-30001, true"})
    void clocks_disagree_if_they_differ_by_more_than_thirty_seconds(long errorMs, boolean disagrees)
            throws IOException {
        assertThat(target.put("a", new byte[0])).isEqualTo(START_MS);
        member.skip(5_000);
        member.clockErrorMs = errorMs;
        Point point = member.apply();
        Point checked = disagrees ? point.with(Timing.DOUBTED) : point;

        assertThat(target.offsetMs()).isEqualTo(errorMs);
        assertThat(target.disagrees()).isEqualTo(disagrees);
        assertThat(target.check(point)).isEqualTo(checked);
        assertThat(target.check(point, member.clock.nowMs())).isEqualTo(checked);
    }

    @ParameterizedTest
    @CsvSource({"10000, 60000", "10001, 0"})
    void a_slow_write_tells_nothing_of_the_clock(long writeMs, long offsetMs) throws IOException {
        member.clockErrorMs = 60_000;
        member.target.onRequest(request -> member.skip(writeMs));

        target.put("a", new byte[0]);

        assertThat(target.offsetMs()).isEqualTo(offsetMs);
    }

    @Test
    void a_target_without_a_clock_never_disagrees() throws IOException {
        ClockedTarget silent = new ClockedTarget(new RecordingTarget(), member.clock);

        silent.put("a", new byte[0]);

        assertThat(silent.offsetMs()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void all_requests_reach_the_target(boolean isBilled) throws IOException {
        member.target.setBilled(isBilled);
        target.put("a/1", new byte[] {1});
        target.put("b/1", new byte[] {2});
        target.delete(List.of("b/1"));
        List<String> names = new ArrayList<>();
        target.listInAnyOrder("", names::add);

        assertThat(names).containsExactly("a/1");
        assertThat(target.firstNames("", "", 9)).containsExactly("a/1");
        assertThat(target.topFolders("")).containsExactly("a");
        assertThat(target.get("a/1")).containsExactly(1);
        assertThat(target.url()).isEqualTo("memory:backup");
        assertThat(target.isBilled()).isEqualTo(isBilled);
    }
}
