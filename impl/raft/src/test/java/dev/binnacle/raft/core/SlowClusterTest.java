package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.seeds.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disks and links that work, but slowly. A tick is 50 ms, and an election timeout has 20 ticks. */
class SlowClusterTest {
    private static final int SEED_COUNT = 25;

    /** With {@code isEven}, all disks are equally slow; otherwise only every second one is slow. */
    @ParameterizedTest
    @CsvSource({
        "3, 40, 0, true",
        "5, 40, 0, true",
        "3, 40, 0, false",
        "5, 40, 0, false",
        "3, 200, 0, true",
        "3, 1, 4, true",
        "5, 1, 4, true",
        "3, 40, 4, true",
        "5, 40, 4, true"
    })
    void the_others_commit_soon_after_the_leader_has_stopped_and_keep_their_new_leader(
            int voterCount, int syncTicks, int delayTicks, boolean isEven) {
        double roundTripTicks = 2 * (delayTicks + 1);
        double limit = 5 + 10 * (syncTicks + roundTripTicks) / LinkedCluster.TIMEOUT_TICKS;
        for (long seed : Seeds.from(0, SEED_COUNT)) {
            var cluster = new LinkedCluster(voterCount, 0, seed);
            cluster.delayMessages(delayTicks);
            for (long id = 2; id <= voterCount; id += isEven ? 1 : 2) {
                cluster.slowDisk(id, syncTicks);
            }

            double pause = cluster.run(1, 200, message -> message.from() != 1 && message.to() != 1);
            long term = cluster.member(2).term();
            cluster.run(15, message -> message.from() != 1 && message.to() != 1);

            assertThat(pause).as("seed %d", seed).isLessThan(limit);
            assertThat(cluster.member(2).term()).as("seed %d", seed).isEqualTo(term);
        }
    }

    @Test
    void a_leader_stays_while_its_followers_write_the_commit_of_a_change() {
        var cluster = new LinkedCluster(3, 0, 1);
        cluster.slowDisk(2, 60);
        cluster.slowDisk(3, 60);
        var change = new ConfigurationChange(ConfigurationChange.Kind.ADD_LEARNER, 4, new byte[0]);
        cluster.member(1).step(new Input.ChangeProposed(change));

        cluster.run(20, message -> message.to() != 4);

        assertThat(cluster.member(2).status().membership().learners()).containsExactly(4L);
        assertThat(cluster.member(1).term()).isOne();
    }
}
