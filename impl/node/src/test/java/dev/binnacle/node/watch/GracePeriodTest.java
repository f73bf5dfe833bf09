package dev.binnacle.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.BareNode;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.watch.WatchOwner;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Watches whose user has the right to read only while the role reader exists. */
class GracePeriodTest implements WatchOwner {
    private static final WatchRequest.Options NO_OPTIONS = new WatchRequest.Options(false, false, false, false);

    @RegisterExtension
    final LogLines log = new LogLines(Watches.class);

    private final BareNode node = new BareNode();
    private final Watches watches = new Watches(node.context);
    private final List<String> received = new ArrayList<>();

    @Override
    public boolean mayRead(AuthState rules) {
        return rules.role("reader") != null;
    }

    @Override
    public boolean isUser(AuthState rules) {
        return true;
    }

    @BeforeEach
    void start() {
        node.start();
    }

    private boolean offer(WatchResponse response) {
        switch (response) {
            case WatchResponse.Events _ -> received.add("events of " + response.watchId());
            case WatchResponse.Canceled canceled ->
                received.add((canceled.isForbidden() ? "forbidden " : "canceled ") + response.watchId());
            case WatchResponse.LargeEvents _,
                    WatchResponse.Created _,
                    WatchResponse.Refused _,
                    WatchResponse.Progress _ -> {}
        }
        return true;
    }

    /** Opens a stream whose watch 1 has an event that it may not get. */
    private WatchStreamHandle loseRightBeforeEvent() {
        node.apply(new AuthCommand.AddRole("reader"));
        WatchStreamHandle stream = watches.open(this::offer);
        stream.request(new WatchRequest.Create(1, KeyRange.all(), 0, NO_OPTIONS, this));
        node.clock.settle();
        node.apply(new AuthCommand.DeleteRole("reader"));
        node.put(1);
        return stream;
    }

    @Test
    void a_watch_ends_two_seconds_after_an_event_that_its_user_may_not_read() {
        loseRightBeforeEvent();

        node.clock.advanceMs(1_999);
        assertThat(received).isEmpty();
        node.clock.advanceMs(1);

        assertThat(received).containsExactly("forbidden 1");
    }

    @Test
    void a_right_that_returns_in_time_saves_the_watch() {
        loseRightBeforeEvent();
        node.clock.advanceMs(1_999);

        node.apply(new AuthCommand.AddRole("reader"));
        node.clock.advanceMs(5_000);

        assertThat(received).containsExactly("events of 1");
    }

    @Test
    void the_other_watches_of_the_stream_catch_up_after_the_wait_without_a_further_write() {
        loseRightBeforeEvent().request(new WatchRequest.Create(2, KeyRange.all(), 2, NO_OPTIONS));

        node.clock.advanceMs(2_000);

        assertThat(received).containsExactly("forbidden 1", "events of 2");
    }

    @Test
    void waits_that_overlap_are_logged_once_and_a_later_one_again() {
        loseRightBeforeEvent();
        assertThat(log.take()).singleElement().asString().startsWith("INFO the event of a watch waits for up to 2 s");
        loseRightBeforeEvent();
        node.clock.advanceMs(2_000);
        assertThat(log.take()).isEmpty();

        loseRightBeforeEvent();

        assertThat(log.take()).hasSize(1);
    }
}
