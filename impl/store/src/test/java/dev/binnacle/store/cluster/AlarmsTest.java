package dev.binnacle.store.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmsTest {
    private static final Alarm FULL = new Alarm(1, Alarm.Kind.NOSPACE);

    private final MemoryBackend backend = new MemoryBackend();
    private final Alarms alarms = new Alarms(backend);

    private List<Alarm> change(boolean isRaised, Alarm alarm) {
        Result result = alarms.change(new Command.AlarmChange(isRaised, alarm));
        assertThat(new Alarms(backend).raised()).isEqualTo(alarms.raised());
        return ((Result.Alarms) result).alarms();
    }

    @Test
    void an_alarm_that_is_raised_twice_is_reported_twice_and_kept_once() {
        assertThat(change(true, FULL)).containsExactly(FULL);
        assertThat(change(true, FULL)).containsExactly(FULL);

        assertThat(alarms.raised()).containsExactly(FULL);
        assertThat(alarms.has(Alarm.Kind.NOSPACE)).isTrue();
        assertThat(alarms.has(Alarm.Kind.CORRUPT)).isFalse();
    }

    @Test
    void only_the_first_deactivation_is_reported() {
        change(true, FULL);

        assertThat(change(false, FULL)).containsExactly(FULL);
        assertThat(change(false, FULL)).isEmpty();
        assertThat(alarms.raised()).isEmpty();
    }

    @Test
    void an_alarm_without_a_kind_is_not_raised() {
        assertThat(change(true, new Alarm(1, Alarm.Kind.NONE))).isEmpty();
        assertThat(alarms.raised()).isEmpty();
    }
}
