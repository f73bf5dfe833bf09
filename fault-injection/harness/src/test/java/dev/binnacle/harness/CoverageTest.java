package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Whatever the seed, a fault with the target {@code one} meets each role, and with no injection to spare. */
class CoverageTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    private static void assertTargets(List<String> eligible, String leader, Consumer<List<String>> claim) {
        for (long seed : Seeds.from(1, 50)) {
            Random random = new Random(seed);
            Coverage coverage = new Coverage();
            List<String> hit = new ArrayList<>();
            while (!coverage.isComplete() && hit.size() <= NODES.size()) {
                List<String> shuffled = new ArrayList<>(eligible);
                Collections.shuffle(shuffled, random);
                hit.add(coverage.order(shuffled, leader, random.nextBoolean()).getFirst());
                coverage.add(new Injection(Fault.kill("one"), List.of(hit.getLast()), leader, 0), eligible);
            }
            assertThat(hit).as("seed %d", seed).satisfies(targets -> claim.accept(hit));
        }
    }

    @Test
    void it_meets_the_leader_and_one_follower() {
        assertTargets(NODES, "n4", hit -> assertThat(hit).hasSize(2).containsOnlyOnce("n4"));
    }

    @Test
    void it_meets_each_node_if_no_leader_is_known() {
        assertTargets(NODES, "", hit -> assertThat(hit).containsExactlyInAnyOrderElementsOf(NODES));
    }

    @Test
    void it_needs_no_role_that_has_no_clients() {
        assertTargets(List.of("n4"), "n4", hit -> assertThat(hit).containsExactly("n4"));
        assertTargets(List.of("n1", "n2"), "n4", hit -> assertThat(hit).hasSize(1));
    }
}
