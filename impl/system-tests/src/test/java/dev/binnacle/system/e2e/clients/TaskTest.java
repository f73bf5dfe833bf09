package dev.binnacle.system.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TaskTest {
    private final Task watch = new Task("1");

    @Test
    void a_watch_that_skips_an_event_has_a_gap() {
        watch.onReport("event", "2");
        watch.onReport("event", "4");

        assertThat(watch.asWatch(List.of(2L, 4L))).isEqualTo(Outcome.GOES_ON);
        assertThat(watch.asWatch(List.of(2L, 3L, 4L))).isEqualTo(Outcome.GAP);
    }

    @Test
    void an_error_excuses_a_missing_event_only_until_the_watch_recovers() {
        watch.onReport("error", "server stopped");
        assertThat(watch.asWatch(List.of(2L))).isEqualTo(Outcome.ERROR);

        watch.onReport("event", "2");

        assertThat(watch.asWatch(List.of(2L, 3L))).isEqualTo(Outcome.SILENT);
    }

    @Test
    void a_further_error_does_not_hide_the_expected_one_but_progress_does() {
        Task watch = new Task("watch");
        watch.onReport("error", "too many watches");
        watch.onReport("error", "the stream has ended");
        assertThat(watch.asCall("too many watches")).isEqualTo(Outcome.ERROR);

        watch.onReport("event", "2");
        watch.onReport("error", "the stream has ended");
        assertThat(watch.asCall("too many watches")).isEqualTo(Outcome.OTHER_ERROR);
    }
}
