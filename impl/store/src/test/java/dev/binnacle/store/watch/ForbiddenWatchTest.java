package dev.binnacle.store.watch;

import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watch of the puts of the key "a", whose user loses the right to read it. The first write is revision 2. */
class ForbiddenWatchTest {
    private static final int LARGE_VALUE_BYTES = 600_000;

    private final KeySpace store = KeySpace.open(new MemoryBackend(), new StoreConfig(1 << 20));
    private final WatchHub hub = new WatchHub(store.view(), () -> 0);
    private final List<String> received = new ArrayList<>();
    private final WatchHub.Stream stream = hub.open(this::offer);
    private final List<Runnable> timers = new ArrayList<>();
    private boolean isAllowed = true;
    private boolean isUser;
    private boolean isReading = true;

    @BeforeEach
    void watch() {
        hub.setGracePeriod(timers::add);
        var options = new WatchRequest.Options(false, false, false, true);
        stream.request(
                new WatchRequest.Create(0, KeyRange.single(new byte[] {'a'}), 0, options, new Owner()), store.view());
    }

    private final class Owner implements WatchOwner {
        @Override
        public boolean mayRead(AuthState rules) {
            return isAllowed;
        }

        @Override
        public boolean isUser(AuthState rules) {
            return isUser;
        }
    }

    private boolean offer(WatchResponse response) {
        if (!isReading) {
            return false;
        }
        switch (response) {
            case WatchResponse.Events small ->
                small.events()
                        .forEach(each ->
                                received.add("event " + each.event().kv().modRevision()));
            case WatchResponse.LargeEvents large ->
                large.changes()
                        .read(0, large.changes().size())
                        .forEach(each -> received.add("event " + each.modRevision()));
            case WatchResponse.Canceled canceled -> received.add(canceled.isForbidden() ? "forbidden" : "canceled");
            case WatchResponse.Progress _ -> received.add("progress " + response.revision());
            case WatchResponse.Created _, WatchResponse.Refused _ -> {}
        }
        return true;
    }

    private void setAllowed(boolean allows) {
        isAllowed = allows;
        hub.rulesChanged(store.authState());
        catchUp();
    }

    private ApplyResult applyUnpublished(String key, int valueBytes) {
        return store.apply(store.appliedIndex() + 1, 1, put(key, "v".repeat(valueBytes)));
    }

    private void write(String key, int valueBytes) {
        ApplyResult result = applyUnpublished(key, valueBytes);
        hub.publish(result.response().revision(), result.events(), store.view());
        catchUp();
    }

    private void resume() {
        isReading = true;
        stream.onSinkReady();
        catchUp();
    }

    private void catchUp() {
        assertThat(hub.catchUp(store.view(), 100_000)).isFalse();
    }

    @Test
    void a_watch_outlasts_a_time_without_the_right_in_which_it_has_no_event() {
        setAllowed(false);
        write("b", 1);
        stream.request(new WatchRequest.Progress(), store.view());
        setAllowed(true);
        write("a", 1);

        assertThat(received).containsExactly("progress 2", "event 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, LARGE_VALUE_BYTES})
    void a_watch_ends_for_good_instead_of_its_first_event_without_the_right(int valueBytes) {
        setAllowed(false);
        write("a", valueBytes);
        setAllowed(true);
        write("a", 1);

        assertThat(received).containsExactly("forbidden");
        assertThat(hub.slowWatcherCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, LARGE_VALUE_BYTES})
    void a_watch_that_is_behind_still_gets_what_was_written_while_it_had_the_right(int valueBytes) {
        isReading = false;
        write("a", valueBytes);
        setAllowed(false);
        write("b", 1);
        resume();
        setAllowed(true);
        write("a", 1);

        assertThat(received).containsExactly("event 2", "event 4");
    }

    @Test
    void an_event_waits_for_the_right_of_a_user_until_the_grace_period_is_over() {
        isUser = true;
        setAllowed(false);
        write("a", 1);
        setAllowed(false);
        write("a", 1);
        stream.request(new WatchRequest.Progress(), store.view());
        assertThat(received).isEmpty();
        assertThat(timers).hasSize(1);

        timers.get(0).run();

        assertThat(received).containsExactly("forbidden");
    }

    @Test
    void a_right_that_returns_within_the_grace_period_frees_the_events_and_its_next_loss_starts_a_new_period() {
        isUser = true;
        setAllowed(false);
        write("a", 1);
        setAllowed(true);
        setAllowed(false);
        write("a", 1);

        timers.get(0).run();
        assertThat(received).containsExactly("event 2");
        timers.get(1).run();
        assertThat(received).containsExactly("event 2", "forbidden");
    }

    @Test
    void a_further_change_of_the_rules_frees_no_event_for_a_watch_that_is_behind() {
        isReading = false;
        write("a", 1);
        setAllowed(false);
        write("a", 1);
        setAllowed(false);
        resume();

        assertThat(received).doesNotContain("event 3").endsWith("forbidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void a_snapshot_that_takes_the_right_ends_a_watch_just_if_it_brings_an_event(String key) {
        applyUnpublished(key, 1);
        isAllowed = false;

        hub.snapshotInstalled(store.view());
        catchUp();

        assertThat(received).isEqualTo(key.equals("a") ? List.of("forbidden") : List.of());
    }
}
