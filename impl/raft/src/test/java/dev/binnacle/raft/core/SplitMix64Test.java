package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SplitMix64Test {
    @Test
    void the_numbers_are_those_of_the_same_algorithm_in_the_jdk() {
        SplitMix64 random = new SplitMix64(Seeds.of(7));
        SplittableRandom reference = new SplittableRandom(Seeds.of(7));

        for (int i = 0; i < 10; i++) {
            assertThat(random.next()).isEqualTo(reference.nextLong());
            assertThat((long) random.nextInt(1000)).isEqualTo(Long.remainderUnsigned(reference.nextLong(), 1000));
        }
    }
}
