package dev.binnacle.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.ConnectionFailure.Kind;
import dev.binnacle.transport.PeerStats;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ConditionMonitorTest {
    private static final long SECOND_NS = 1_000_000_000;

    @RegisterExtension
    final LogLines log = new LogLines(ConditionMonitor.class);

    private final BareNode node = new BareNode();
    private final ConditionMonitor monitor = new ConditionMonitor(node.context);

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
}
