package dev.binnacle.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.fixture.SteppedServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlarmRequestTest {
    private static final int GET = 0;
    private static final int ACTIVATE = 1;
    private static final int DEACTIVATE = 2;

    private final SteppedServer server = new SteppedServer();

    private List<String> alarm(int action, long memberId, int type) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setActionValue(action)
                .setMemberID(memberId)
                .setAlarmValue(type)
                .build();
        return server.call(MaintenanceGrpc.getAlarmMethod(), request).response().getAlarmsList().stream()
                .map(alarm -> alarm.getMemberID() + " " + alarm.getAlarm())
                .toList();
    }

    @Test
    void the_list_has_the_alarms_of_the_requested_type_or_all() {
        assertThat(alarm(ACTIVATE, 7, 1)).containsExactly("7 NOSPACE");
        assertThat(alarm(ACTIVATE, 8, 2)).containsExactly("8 CORRUPT");

        assertThat(alarm(GET, 0, 0)).containsExactly("7 NOSPACE", "8 CORRUPT");
        assertThat(alarm(GET, 0, 2)).containsExactly("8 CORRUPT");
        assertThat(alarm(DEACTIVATE, 7, 1)).containsExactly("7 NOSPACE");
        assertThat(alarm(GET, 0, 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 3", "1, -1", "2, 3", "3, 1"})
    void an_unknown_action_or_type_is_answered_without_a_command(int action, int type) {
        server.requests.isPaused = true;

        assertThat(alarm(action, 7, type)).isEmpty();
    }
}
