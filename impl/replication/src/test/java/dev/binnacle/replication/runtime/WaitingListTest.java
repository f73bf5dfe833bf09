package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitingListTest {
    private final ManualClock clock = new ManualClock(TimeUnit.DAYS.toNanos(1));
    private final List<String> timedOut = new ArrayList<>();
    private final List<String> answered = new ArrayList<>();
    private final WaitingList<String> list = new WaitingList<>(clock.timers(), 3, timedOut::add);

    private long add(String request, long timeoutMs) {
        return list.add(request, clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Test
    void a_full_list_takes_a_request_again_when_one_has_left() {
        long first = add("a", 1);
        add("b", 1);
        add("c", 1);
        assertThat(add("d", 1)).isEqualTo(WaitingList.FULL);

        assertThat(list.remove(first)).isTrue();
        assertThat(list.remove(first)).isFalse();

        assertThat(add("e", 1)).isNotEqualTo(WaitingList.FULL);
        assertThat(add("f", 1)).isEqualTo(WaitingList.FULL);
    }

    @Test
    void a_request_times_out_at_the_first_check_from_its_deadline_on() {
        add("a", 250);
        add("b", 251);

        clock.advanceMs(499);
        assertThat(timedOut).containsExactly("a");
        clock.advanceMs(1);
        assertThat(timedOut).containsExactly("a", "b");
        assertThat(list.isEmpty()).isTrue();

        add("c", 0);
        clock.advanceMs(250);
        assertThat(timedOut).endsWith("c");
    }

    @Test
    void requests_whose_event_has_come_leave_the_oldest_first() {
        List.of("b", "no", "a").forEach(request -> add(request, 1));

        list.removeIf(request -> request.length() == 1, answered::add);
        list.forEach(answered::add);
        list.removeAll(answered::add);

        assertThat(answered).containsExactly("b", "a", "no", "no");
        assertThat(list.isEmpty()).isTrue();
    }

    @Test
    void a_poll_looks_only_at_the_oldest_request() {
        add("a", 1);
        add("b", 1);

        assertThat(list.pollIf("b"::equals)).isNull();
        assertThat(list.pollIf("a"::equals)).isEqualTo("a");
        assertThat(list.pollIf("b"::equals)).isEqualTo("b");
        assertThat(list.pollIf(request -> true)).isNull();
    }
}
