package dev.binnacle.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.agent.Clock;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageQuotaTest {
    private static final long MEMBER_ID = 7;

    private final List<Command> proposed = new ArrayList<>();

    private StorageQuota quota(long quotaBytes, long fileBytes) {
        return new StorageQuota(
                MEMBER_ID, quotaBytes, () -> new Size(fileBytes, fileBytes), proposed::add, Clock.SYSTEM);
    }

    @Test
    void a_write_that_exceeds_the_quota_raises_the_alarm() {
        assertThat(quota(1000, 900).hasRoomFor(99)).isTrue();
        assertThat(proposed).isEmpty();

        assertThat(quota(1000, 900).hasRoomFor(100)).isFalse();

        assertThat(proposed).containsExactly(new Command.AlarmChange(true, new Alarm(MEMBER_ID, Alarm.Kind.NOSPACE)));
    }

    @Test
    void deletes_are_always_accepted() {
        assertThat(quota(1000, 2000).hasRoomFor(0)).isTrue();
    }
}
