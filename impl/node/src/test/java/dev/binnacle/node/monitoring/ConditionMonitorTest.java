package dev.binnacle.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.feature.WaitHistory;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.ConnectionFailure.Kind;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionMonitorTest {
    private static final long SECOND_NS = 1_000_000_000;

    @RegisterExtension
    final LogLines log = new LogLines(ConditionMonitor.class);

    private final BareNode node = new BareNode();
    private final ConditionMonitor monitor = new ConditionMonitor(node.context);
    private long writtenCount;

    private void sample(int count) {
        for (int i = 0; i < count; i++) {
            node.clock.advanceMs(1_000);
            monitor.sample();
        }
    }

    private static PeerStats stats(long connectedForMs, long pingWaitSeconds, String failure) {
        return new PeerStats(
                connectedForMs,
                0,
                0,
                0,
                0,
                1_000_000,
                pingWaitSeconds * SECOND_NS,
                new ConnectionFailure(Kind.DISCONNECTED, failure));
    }

    @Test
    void an_election_is_not_logged_but_a_longer_time_without_a_leader_is_with_its_end() {
        node.start();
        sample(3);
        assertThat(log.take()).isEmpty();

        sample(10);
        node.follow(2);
        sample(1);

        assertThat(log.take())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("WARN this member knows no leader"),
                        line -> assertThat(line).isEqualTo("INFO this member knows a leader again"));
    }

    private void leadWith(long peerId) {
        node.start();
        node.lead();
        node.transport.connect(peerId);
    }

    @Test
    void a_lost_connection_is_logged_after_three_seconds_and_so_is_its_return() {
        leadWith(2);
        sample(7);
        node.transport.disconnect(2);
        sample(3);
        assertThat(log.take()).isEmpty();

        sample(1);
        assertThat(log.take()).singleElement().asString().startsWith("WARN no connection to member 2 for 3");
        node.transport.connect(2);
        sample(1);

        assertThat(log.take()).containsExactly("INFO the connection to member 2 works again");
    }

    @Test
    void a_link_is_slow_from_a_round_trip_of_200_ms_in_two_of_three_samples() {
        leadWith(2);
        node.transport.setStats(2, new PeerStats(60_000, 0, 0, 0, 0, 199_000_000));
        sample(4);
        node.transport.setStats(2, new PeerStats(60_000, 0, 0, 0, 0, 200_000_000));
        sample(1);
        assertThat(log.take()).isEmpty();

        sample(1);

        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN messages are slow between this member and member 2");
    }

    @Test
    void a_connection_that_hung_is_reported_for_25_seconds() {
        leadWith(2);
        node.transport.setStats(2, new PeerStats(60_000, 0, 0, 0, 0, 0, 4 * SECOND_NS, ConnectionFailure.NONE));
        sample(1);
        node.transport.setStats(2, stats(300, 0, "timeout"));
        sample(25);
        assertThat(log.take()).singleElement().asString().startsWith("WARN a connection to member 2 hung");

        sample(1);

        assertThat(log.take()).containsExactly("INFO connections to member 2 no longer hang");
    }

    @Test
    void a_follower_lags_only_for_a_leader_that_has_led_since_the_entries_were_committed() {
        leadWith(2);
        node.applyEmptyEntries(9);
        node.setProgress(1, 9, Map.of(2L, 4L));
        node.context.state().advanceCommitIndex(9);
        sample(3);
        node.lead();
        sample(3);
        assertThat(log.take()).isEmpty();

        sample(4);

        assertThat(log.take()).singleElement().asString().startsWith("WARN a follower lags: member 2 lacks 5 entries");
    }

    @Test
    void entries_that_wait_five_seconds_for_a_majority_are_logged_unless_they_were_replaced() {
        leadWith(2);
        setPositions(9, 4);
        sample(6);
        assertThat(log.take()).singleElement().asString().startsWith("WARN entries wait for a majority");

        setPositions(4, 4);
        sample(1);

        assertThat(log.take()).containsExactly("INFO entries no longer wait for a majority");
    }

    private void setPositions(long lastIndex, long commitIndex) {
        RaftStatus now = node.context.state().raftStatus();
        var positions = new RaftStatus.Positions(1, lastIndex, commitIndex, commitIndex);
        node.context
                .state()
                .setRaftStatus(new RaftStatus(
                        now.role(), now.hardState(), now.leaderId(), positions, now.membership(), Map.of()));
    }

    @Test
    void an_alarm_of_the_cluster_is_logged_with_its_remedy() {
        node.start();
        node.apply(new Command.AlarmChange(true, new Alarm(0xab, Alarm.Kind.CORRUPT)));

        sample(1);

        assertThat(log.take()).singleElement().asString().contains("CORRUPT of member ab", "etcdctl alarm disarm");
    }

    @Test
    void a_connection_that_hung_counts_only_if_the_next_one_works_at_once() {
        LinkHistory hanging = LinkHistory.first(stats(60_000, 4, ""), 0);
        LinkHistory lost = hanging.next(stats(PeerStats.NOT_CONNECTED, 0, "timeout"), SECOND_NS);

        assertThat(hanging.next(stats(300, 0, "timeout"), SECOND_NS).hangsNs()).hasSize(1);
        assertThat(lost.next(stats(900, 0, "timeout"), 2 * SECOND_NS).hangsNs()).hasSize(1);
        assertThat(lost.next(stats(900, 0, "timeout"), 9 * SECOND_NS).hangsNs())
                .as("after a cut")
                .isEmpty();
        assertThat(LinkHistory.first(stats(60_000, 0, ""), 0)
                        .next(stats(300, 0, "closed"), SECOND_NS)
                        .hangsNs())
                .as("without a wait")
                .isEmpty();
    }

    @Test
    void the_kind_of_a_failure_makes_it_a_refusal_whatever_its_text() {
        PeerStats refused = new PeerStats(-1, 0, 0, 0, 0, 0, 0, new ConnectionFailure(Kind.REFUSED, "any text"));
        PeerStats unreachable = stats(-1, 0, "unknown host certificates.example");

        assertThat(LinkHistory.first(refused, 0).isRefused()).isTrue();
        assertThat(LinkHistory.first(unreachable, 0).isRefused()).isFalse();
    }

    @Test
    void a_condition_of_a_peer_ends_when_the_peer_leaves_the_cluster() {
        leadWith(0xab);
        node.transport.disconnect(0xab);
        sample(4);
        assertThat(log.take()).singleElement().asString().startsWith("WARN no connection to member ab");

        // The fake transport forgets no peer, so one without peers takes its place.
        node.replica.peers().start(new FakeTransport(node.clock));
        sample(2);

        assertThat(log.take()).containsExactly("INFO member ab has left the cluster");
    }

    @Test
    void a_store_is_slow_while_it_lacks_entries_that_were_committed_five_seconds_ago() {
        leadWith(2);
        node.context.state().advanceCommitIndex(3);
        sample(5);
        assertThat(log.take()).isEmpty();

        sample(1);
        node.applyEmptyEntries(3);
        sample(1);

        assertThat(log.take())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("WARN the store is slow")
                                .contains("entries that were committed 5.0 s ago"),
                        line -> assertThat(line).isEqualTo("INFO the store has caught up"));
    }

    @Test
    void a_member_without_a_leader_tells_how_many_voters_it_reaches() {
        node.start();
        node.addMembers(Members.voters(1, 2, 3, 4, 5));
        node.setProgress(1, 0, Map.of());
        node.transport.connect(2, 9);

        sample(6);

        assertThat(log.take()).singleElement().asString().contains("It reaches 2 of 5 voters");
    }

    /** Each second ends with a pause of this length, and then with a sample. */
    private void sampleWithPauses(int count, long pauseMs) {
        WaitHistory waits = node.context.condition().waits();
        WaitHistory.Progress idle = new WaitHistory.Progress(0, 0, 0, 0, false);
        for (int i = 0; i < count; i++) {
            waits.onTick(node.clock.nowNs(), 0, idle);
            node.clock.advanceMs(1_000);
            waits.onTick(node.clock.nowNs(), TimeUnit.MILLISECONDS.toNanos(pauseMs), idle);
            monitor.sample();
        }
    }

    @Test
    void short_pauses_are_logged_from_a_quarter_of_the_time() {
        leadWith(2);
        sampleWithPauses(9, 249);
        assertThat(log.take()).isEmpty();

        sampleWithPauses(5, 250);

        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN this member pauses: it did not run for 1.3 s of the last 5.0 s");
    }

    @Test
    void one_pause_of_a_second_is_logged_and_ends_five_seconds_later() {
        leadWith(2);
        sample(6);
        sampleWithPauses(1, 999);
        sample(5);
        assertThat(log.take()).isEmpty();

        sampleWithPauses(1, 1_000);
        sample(4);
        assertThat(log.take()).singleElement().asString().startsWith("WARN this member pauses");
        sample(1);

        assertThat(log.take()).containsExactly("INFO this member runs without long pauses again");
    }

    @ParameterizedTest
    @CsvSource({"290, 0", "310, 1"})
    void a_link_is_not_blamed_for_a_pause_of_this_member(long roundTripMs, int lineCount) {
        leadWith(2);
        node.transport.setStats(2, new PeerStats(60_000, 0, 0, 0, 0, TimeUnit.MILLISECONDS.toNanos(roundTripMs)));

        sampleWithPauses(4, 100);

        assertThat(log.take()).hasSize(lineCount).allMatch(line -> line.startsWith("WARN messages are slow"));
    }

    @Test
    void a_pause_of_this_member_gives_a_lost_connection_more_time() {
        leadWith(2);
        node.transport.disconnect(2);
        sampleWithPauses(4, 100);
        assertThat(log.take()).isEmpty();

        sampleWithPauses(1, 100);

        assertThat(log.take()).singleElement().asString().startsWith("WARN no connection to member 2 for 4.0 s");
    }

    /** The disk does this in each call that writes. */
    private void writeEntry(Runnable inCall) {
        node.log.onWrite = inCall;
        long index = ++writtenCount;
        Entry entry = new Entry(index, 1, EntryKind.NOOP, new byte[0]);
        node.replica.wal().persist(new Output.Persist(index, null, List.of(entry)));
        node.clock.settle();
    }

    private void syncTwiceInMs(long durationMs) {
        writeEntry(() -> node.clock.skipMs(durationMs));
        writeEntry(() -> node.clock.skipMs(durationMs));
    }

    @Test
    void a_disk_is_slow_while_its_usual_sync_takes_100_ms() {
        leadWith(2);
        syncTwiceInMs(99);
        sample(1);
        assertThat(log.take()).isEmpty();

        syncTwiceInMs(100);
        sample(1);
        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN the disk is slow: a sync of the log takes 100 ms");
        syncTwiceInMs(1);
        sample(1);

        assertThat(log.take()).containsExactly("INFO the disk no longer delays the log");
    }

    @ParameterizedTest
    @CsvSource({"0, 999, 0", "0, 1000, 1", "200, 1100, 0"})
    void a_disk_is_slow_once_a_call_has_waited_a_second_longer_than_a_pause(long pauseMs, long waitMs, int lineCount) {
        leadWith(2);
        sample(1);
        sampleWithPauses(1, pauseMs);

        writeEntry(() -> {
            node.clock.skipMs(waitMs);
            monitor.sample();
        });

        assertThat(log.take())
                .hasSize(lineCount)
                .allMatch(line -> line.startsWith("WARN the disk is slow: a sync of the log takes 1.0 s"));
    }

    @Test
    void a_disk_is_not_blamed_for_syncs_that_a_pause_explains() {
        leadWith(2);
        sample(1);
        syncTwiceInMs(250);

        sampleWithPauses(1, 200);

        assertThat(log.take()).isEmpty();
    }

    @Test
    void a_member_that_heals_warns_against_stopping_another() {
        BareNode healing = new BareNode(new FakeEnvironment(), 1);
        healing.start();

        new ConditionMonitor(healing.context).sample();

        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN this member is healing")
                .endsWith("Stop no other member meanwhile");
    }
}
