package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RoleName;
import dev.binnacle.seeds.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader that hears a majority but does not commit. Times are in election timeouts. */
class StalledLeaderTest {

    private final LinkedCluster three = new LinkedCluster(3, 0, 1);

    private boolean isNoEntryOf1(Message message) {
        return message.from() != 1 || message.payloadBytes() == 0;
    }

    @Test
    void a_leader_whose_entries_are_lost_gives_way_and_is_not_elected_again() {
        for (long seed : Seeds.from(0, 30)) {
            var cluster = new LinkedCluster(3, 0, seed);

            assertThat(cluster.run(12, this::isNoEntryOf1)).as("seed %d", seed).isBetween(4.0, 10.0);
        }
    }

    @Test
    void a_leader_whose_quorum_has_a_hanging_disk_gives_way() {
        var five = new LinkedCluster(5, 0, 1);
        five.member(2).pauseDisk();
        five.receivingIds = List.of(2L, 3L);

        assertThat(five.run(12, LinkedCluster.links("1-2 1-3 3-4 3-5 4-5"))).isBetween(4.0, 10.0);
    }

    @Test
    void an_entry_that_is_under_way_gets_sixty_timeouts() {
        three.receivingIds = List.of(2L);

        three.run(59, this::isNoEntryOf1);
        assertThat(three.member(1).role()).isEqualTo(RoleName.LEADER);
        three.run(2, this::isNoEntryOf1);
        assertThat(three.member(1).role()).isEqualTo(RoleName.FOLLOWER);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void a_leader_stays_while_all_disks_hang(int voterCount) {
        var cluster = new LinkedCluster(voterCount, 0, 1);
        cluster.cores.members().forEach(TestNode::pauseDisk);

        assertThat(cluster.run(30, message -> true)).isEqualTo(30);

        assertThat(cluster.cores.leaders()).containsExactly(cluster.member(1));
    }

    @Test
    void a_leader_stays_while_its_own_log_takes_two_syncs_of_two_timeouts() {
        for (int offsetTicks = 0; offsetTicks < LinkedCluster.TIMEOUT_TICKS; offsetTicks++) {
            var cluster = new LinkedCluster(3, 0, 1);
            cluster.cores.tick(offsetTicks);
            cluster.slowDisk(1, 4 * LinkedCluster.TIMEOUT_TICKS + 5);

            cluster.run(10, LinkedCluster.links("1-2"));

            assertThat(cluster.cores.leaders()).containsExactly(cluster.member(1));
            assertThat(cluster.member(1).term()).isOne();
        }
    }

    @Test
    void an_idle_leader_stays() {
        three.cores.tick(30 * LinkedCluster.TIMEOUT_TICKS);

        assertThat(three.member(1).term()).isOne();
    }

    @Test
    void earlier_stalls_do_not_lengthen_the_wait_of_a_healthy_majority() {
        for (long seed : Seeds.from(0, 10)) {
            var cluster = new LinkedCluster(3, 0, seed);
            cluster.run(
                    100 + Math.floorMod(seed, 10),
                    LinkedCluster.links("1-2 1-3").and(this::isNoEntryOf1));

            assertThat(cluster.run(1, 30, this::isNoEntryOf1))
                    .as("seed %d", seed)
                    .isLessThan(20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "2 3"})
    void an_idle_leader_that_gets_no_proposals_gives_way_to_writes_at_its_followers(String followers) {
        three.hasClients = member -> followers.contains(Long.toString(member.id));

        assertThat(three.run(15, message -> message.payloadBytes() == 0 || (message.from() != 1 && message.to() != 1)))
                .isBetween(5.0, 10.0);
    }

    @Test
    void an_idle_leader_stays_while_a_proposal_is_under_way_to_it() {
        three.member(2).propose("large");
        three.hasClients = member -> false;
        for (int i = 0; i < 30; i++) {
            three.member(2).step(new Input.PeerReceiving(1));
            three.run(1, message -> message.payloadBytes() == 0);
        }

        assertThat(three.member(1).term()).isOne();
    }

    @Test
    void a_former_leader_campaigns_as_early_as_others_once_it_has_learned_of_a_commit() {
        three.run(12, this::isNoEntryOf1);

        three.member(1).tick(2 * LinkedCluster.TIMEOUT_TICKS);

        assertThat(three.member(1).role()).isEqualTo(RoleName.PRE_CANDIDATE);
    }

    /** Member 3 needs a snapshot, whose chunks take 25 timeouts. */
    private void leaveMember3Behind() {
        three.cores.drop(message -> message.to() == 3);
        three.member(1).propose("x".repeat(1_000));
        three.cores.deliverAll();
        three.member(1).takeSnapshot(0);
    }

    @Test
    void a_leader_stays_while_the_voter_that_it_needs_receives_a_snapshot() {
        leaveMember3Behind();

        assertThat(three.run(40, LinkedCluster.links("1-3"))).isBetween(20.0, 30.0);

        assertThat(three.member(1).term()).isOne();
    }

    @Test
    void a_snapshot_that_keeps_failing_is_no_progress() {
        leaveMember3Behind();

        for (int i = 0; i < 10; i++) {
            three.run(2, LinkedCluster.links("1-3 2-3"));
            three.member(3).failNext(TestNode.DiskRequest.STORE_CHUNK);
        }

        assertThat(three.cores.leaders()).containsExactly(three.member(2));
    }

    @Test
    void one_lost_proposal_deposes_no_leader() {
        loseProposalOf(2, 30);

        assertThat(three.cores.leaders()).containsExactly(three.member(1));
        assertThat(three.member(1).term()).isOne();
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void a_leader_gives_way_if_the_proposal_is_lost_again_after_its_request_has_ended(long repeatedAt) {
        loseProposalOf(2, 7);
        loseProposalOf(repeatedAt, 7);

        assertThat(three.member(1).role()).isEqualTo(RoleName.FOLLOWER);
    }

    private void loseProposalOf(long memberId, int duration) {
        three.hasClients = member -> false;
        three.member(memberId).propose("lost");
        three.run(duration, message -> !(message instanceof Message.ForwardedProposals));
    }

    @Test
    void an_idle_leader_gives_way_to_the_writes_of_a_follower_that_lags() {
        three.run(3, message -> message.to() != 2 || message.payloadBytes() == 0);
        three.hasClients = member -> member.id != 1;
        var smallOnly = LinkedCluster.links("1-2").and(message -> message.payloadBytes() == 0);

        assertThat(three.run(20, LinkedCluster.links("2-3").or(smallOnly))).isLessThan(12);
    }

    @Test
    void a_faulty_member_does_not_keep_winning_after_all_have_stalled() {
        for (long seed : Seeds.from(0, 40)) {
            var cluster = new LinkedCluster(3, 0, seed);
            cluster.run(40 + Math.floorMod(seed, 10), message -> message.payloadBytes() == 0);

            assertThat(cluster.run(1, 30, this::isNoEntryOf1))
                    .as("seed %d", seed)
                    .isLessThan(15);
        }
    }
}
