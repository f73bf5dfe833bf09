package dev.binnacle.etcd.watch;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.ServerConfig.ServerLimits;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.fixture.WatchClient;
import dev.binnacle.store.command.TxnOp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WatchServiceTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void a_watch_is_confirmed_before_its_events_and_gets_all_of_them() {
        WatchClient client = server.watch().create("k");
        WatchResponse created = client.next();
        server.put("k", "1");
        server.put("other", "1");
        server.kv()
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(utf8("k")).build());

        assertThat(created.getCreated()).isTrue();
        assertThat(created.getCanceled()).isFalse();
        assertThat(created.getWatchId()).isZero();
        assertThat(created.getHeader().getRevision()).isEqualTo(1);
        assertThat(created.getHeader().getMemberId()).isEqualTo(InMemoryMember.MEMBER_ID);
        Event put = client.next().getEvents(0);
        assertThat(put.getType()).isEqualTo(Event.EventType.PUT);
        assertThat(put.getKv().getValue()).isEqualTo(utf8("1"));
        assertThat(put.hasPrevKv()).isFalse();
        Event delete = client.next().getEvents(0);
        assertThat(delete.getType()).isEqualTo(Event.EventType.DELETE);
        assertThat(delete.getKv().getModRevision()).isEqualTo(4);
        assertThat(delete.getKv().getCreateRevision()).isZero();
    }

    @Test
    void past_events_precede_new_ones_without_gap_or_repetition() {
        for (int i = 0; i < 30; i++) {
            server.put("k", "old" + i);
        }
        WatchClient client =
                server.watch().create(watch -> watch.setKey(utf8("k")).setStartRevision(2));
        for (int i = 0; i < 30; i++) {
            server.put("k", "new" + i);
        }

        assertThat(revisions(client, 60))
                .isEqualTo(LongStream.rangeClosed(2, 61).boxed().toList());
    }

    /** Reads the confirmation and returns the revisions of the next {@code count} events. */
    private static List<Long> revisions(WatchClient client, int count) {
        assertThat(client.next().getCreated()).isTrue();
        List<Long> revisions = new ArrayList<>();
        while (revisions.size() < count) {
            client.next()
                    .getEventsList()
                    .forEach(event -> revisions.add(event.getKv().getModRevision()));
        }
        return revisions;
    }

    @Test
    @Tag("full")
    void a_client_that_does_not_read_cannot_keep_the_memory_that_others_need() {
        ServerLimits defaults = ServerLimits.DEFAULT;
        ServerLimits limits = new ServerLimits(
                defaults.requestBytesMax(), defaults.txnOpsMax(), defaults.streamsPerConnectionMax(), 2, 1 << 19);
        try (TestServer small = new TestServer(TestServer.withLimits(limits))) {
            String large = "x".repeat(100_000);
            for (int i = 0; i < 40; i++) {
                small.put("k", large);
            }
            UnaryOperator<WatchCreateRequest.Builder> fromStart =
                    watch -> watch.setKey(utf8("k")).setStartRevision(2);
            WatchClient suspended = new WatchClient(WatchGrpc.newStub(small.channel), false).create(fromStart);
            suspended.next();

            assertThat(revisions(small.watch().create(fromStart), 40)).hasSize(40);
            suspended.read(40); // the client gets the end of the stream after the responses that it has buffered
            assertThat(suspended.end()).startsWith("UNAVAILABLE: ");
        }
    }

    @Test
    void previous_values_and_filters_are_as_requested() {
        server.put("k", "1");
        WatchClient client = server.watch()
                .create(watch ->
                        watch.setKey(utf8("k")).setPrevKv(true).addFilters(WatchCreateRequest.FilterType.NODELETE));
        client.next();
        server.put("k", "2");
        server.kv()
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(utf8("k")).build());
        server.put("k", "3");

        assertThat(client.next().getEvents(0).getPrevKv().getValue()).isEqualTo(utf8("1"));
        Event again = client.next().getEvents(0);
        assertThat(again.getKv().getValue()).isEqualTo(utf8("3"));
        assertThat(again.hasPrevKv()).isFalse();
    }

    @Test
    void an_invalid_watch_is_refused_and_its_stream_stays_open() {
        WatchClient client = server.watch()
                .create(watch -> watch.setKey(utf8("b")).setRangeEnd(utf8("a")))
                .create(watch -> watch.setKey(utf8("k")).setStartRevision(-1))
                .create(watch -> watch.setKey(utf8("k")).setWatchId(7))
                .create(watch -> watch.setKey(utf8("k")).setWatchId(7));

        assertRefused(client.next(), "mvcc: watcher range is empty");
        assertRefused(client.next(), "etcdserver: mvcc: required revision has been compacted");
        assertThat(client.next().getWatchId()).isEqualTo(7);
        assertRefused(client.next(), "mvcc: duplicate watch ID provided on the WatchStream");
        server.put("k", "v");
        assertThat(client.next().getEventsCount()).isEqualTo(1);
    }

    private static void assertRefused(WatchResponse response, String reason) {
        assertThat(response.getCreated()).isTrue();
        assertThat(response.getCanceled()).isTrue();
        assertThat(response.getWatchId()).isEqualTo(-1);
        assertThat(response.getCancelReason()).isEqualTo(reason);
        assertThat(response.getCompactRevision()).isZero();
    }

    @Test
    void a_watch_below_the_compaction_is_confirmed_then_canceled() {
        server.put("k", "1");
        server.put("k", "2");
        server.kv().compact(CompactionRequest.newBuilder().setRevision(3).build());

        WatchClient client =
                server.watch().create(watch -> watch.setKey(utf8("k")).setStartRevision(2));

        assertThat(client.next().getCreated()).isTrue();
        WatchResponse canceled = client.next();
        assertThat(canceled.getCanceled()).isTrue();
        assertThat(canceled.getCompactRevision()).isEqualTo(3);
        assertThat(canceled.getCancelReason()).isEmpty();
        assertThat(canceled.getHeader().getRevision()).isZero();
        assertThat(canceled.getHeader().getMemberId()).isEqualTo(InMemoryMember.MEMBER_ID);
    }

    @Test
    void cancels_are_confirmed_and_unknown_ones_ignored() {
        WatchClient client = server.watch().create("k");
        client.next();
        client.cancel(99);
        client.sendEmptyRequest();
        client.cancel(0);

        WatchResponse canceled = client.next();
        assertThat(canceled.getWatchId()).isZero();
        assertThat(canceled.getCanceled()).isTrue();
        assertThat(canceled.getHeader().getRevision()).isEqualTo(1);
    }

    @Test
    void watches_continue_after_the_client_half_closes() {
        WatchClient client = server.watch().create("k");
        client.halfClose();
        client.next();
        server.put("k", "v");

        assertThat(client.next().getEventsCount()).isEqualTo(1);
        assertThat(client.hasEnded()).isFalse();
    }

    @Test
    void progress_comes_after_all_events_up_to_it() {
        WatchClient client =
                server.watch().create(watch -> watch.setKey(utf8("k")).setProgressNotify(true));
        client.next();
        server.put("k", "1");
        server.put("other", "1");
        client.requestProgress();

        assertThat(client.next().getEventsCount()).isEqualTo(1);
        WatchResponse manual = client.next();
        assertThat(manual.getWatchId()).isEqualTo(-1);
        assertThat(manual.getEventsCount()).isZero();
        assertThat(manual.getHeader().getRevision()).isEqualTo(3);
        server.member.triggerProgress(); // the first interval had an event, so it has no notification
        server.member.triggerProgress();
        WatchResponse periodic = client.next();
        assertThat(periodic.getWatchId()).isZero();
        assertThat(periodic.getHeader().getRevision()).isEqualTo(3);
    }

    @Test
    void large_responses_come_in_fragments_where_the_client_wants_them() {
        String large = "x".repeat(400_000);
        List<TxnOp> puts = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            puts.add(new TxnOp.Put(
                    ("k" + i).getBytes(StandardCharsets.UTF_8),
                    large.getBytes(StandardCharsets.UTF_8),
                    0,
                    false,
                    false,
                    false));
        }
        WatchClient client = server.watch()
                .create(watch -> watch.setKey(ALL).setRangeEnd(ALL).setFragment(true))
                .create(watch -> watch.setKey(ALL).setRangeEnd(ALL));
        client.next();
        client.next();
        server.member.applyNow(new TxnOp.Txn(List.of(), puts, List.of()));

        List<WatchResponse> fragments = new ArrayList<>();
        WatchResponse whole = null;
        while (whole == null || fragments.isEmpty() || fragments.getLast().getFragment()) {
            WatchResponse response = client.next();
            if (response.getWatchId() == 1) {
                whole = response;
            } else {
                fragments.add(response);
            }
        }

        int limit = ServerConfig.ServerLimits.DEFAULT.messageBytesMax();
        assertThat(fragments).hasSizeGreaterThan(1).allMatch(fragment -> fragment.getSerializedSize() < limit);
        assertThat(whole.getSerializedSize()).isGreaterThan(limit);
        assertThat(whole.getFragment()).isFalse();
        assertThat(fragments.stream().flatMap(fragment -> fragment.getEventsList().stream()))
                .containsExactlyElementsOf(whole.getEventsList());
        assertThat(fragments.subList(0, fragments.size() - 1)).allMatch(WatchResponse::getFragment);
    }

    @Test
    void a_slow_client_delays_no_other_and_misses_nothing() {
        WatchClient slow = new WatchClient(WatchGrpc.newStub(server.channel), false).create("k");
        WatchClient quick = server.watch().create("k");
        slow.next();
        quick.next();
        String large = "x".repeat(10_000);
        for (int i = 0; i < 1000; i++) { // more than the buffers of the transport and the queue hold
            server.put("k", large);
        }

        List<Long> received = new ArrayList<>();
        while (received.size() < 1000) {
            quick.next()
                    .getEventsList()
                    .forEach(event -> received.add(event.getKv().getModRevision()));
        }
        List<Long> receivedLate = new ArrayList<>();
        while (receivedLate.size() < 1000) {
            slow.read(1);
            slow.next()
                    .getEventsList()
                    .forEach(event -> receivedLate.add(event.getKv().getModRevision()));
        }
        assertThat(receivedLate).isEqualTo(received).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void watch_ids_are_assigned_in_order() {
        WatchClient client = server.watch();
        for (int i = 0; i < 200; i++) {
            client.create("k");
        }

        for (int i = 0; i < 200; i++) {
            assertThat(client.next().getWatchId()).isEqualTo(i);
        }
    }

    @Test
    void streams_that_require_a_leader_end_without_one_and_others_do_not() {
        ServerConfig quick = new ServerConfig(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)).addresses(),
                ServerConfig.ServerLimits.DEFAULT,
                ServerConfig.KeepAliveConfig.DEFAULT,
                Duration.ofMillis(10),
                TestServer.UNRESTRICTED,
                null);
        try (TestServer shortTimeout = new TestServer(quick)) {
            WatchClient requiring = shortTimeout.watchRequiringLeader().create("k");
            WatchClient patient = shortTimeout.watch().create("k");
            requiring.next();
            patient.next();
            shortTimeout.member.changeLeader(0);

            assertThat(requiring.end()).isEqualTo("UNAVAILABLE: etcdserver: no leader");
            assertThat(patient.hasEnded()).isFalse();
            assertThat(shortTimeout.watchRequiringLeader().end()).isEqualTo("UNAVAILABLE: etcdserver: no leader");
        }
    }

    @Test
    void a_stopping_server_ends_its_streams() {
        WatchClient client = server.watch().create("k");
        client.next();

        server.etcdServer.stop(Duration.ofSeconds(5));

        assertThat(client.end()).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
    }
}
