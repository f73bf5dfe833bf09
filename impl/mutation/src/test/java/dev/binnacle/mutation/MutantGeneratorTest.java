package dev.binnacle.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MutantGeneratorTest {
    static List<GeneratedMutant> exampleMutants() throws IOException {
        return new MutantGenerator().of(List.of(MutatedExample.class.getName()), Path.of("src/test/java"));
    }

    @Test
    void logging_and_loops_of_the_compiler_and_equal_constants_are_left_out() throws IOException {
        assertThat(exampleMutants())
                .map(GeneratedMutant::id)
                .containsExactlyInAnyOrder(
                        "mutation/MutatedExample conditionals-boundary `return age >= 18;`",
                        "mutation/MutatedExample negate-conditionals `return age >= 18;`",
                        "mutation/MutatedExample true-returns `return age >= 18;`",
                        "mutation/MutatedExample false-returns `return age >= 18;`",
                        "mutation/MutatedExample negate-conditionals `while (value != 0) {`",
                        "mutation/MutatedExample math `value = value - 1;`",
                        "mutation/MutatedExample false-returns `return true;`",
                        "mutation/MutatedExample false-returns `return true;` 2",
                        "mutation/MutatedExample void-method-calls `afterwards.run();`");
    }

    sealed interface Sign {}

    record Plus(long value) implements Sign {}

    record Minus() implements Sign {}

    record Zero() implements Sign {}

    static final class Patterns {
        private Patterns() {}

        static long valueOf(Sign sign, Sign other) {
            return switch (sign) {
                case Plus(long value) -> value;
                case Minus _ when other instanceof Zero -> 1;
                case Minus _, Zero _ -> 2;
            };
        }
    }

    @Test
    void of_a_switch_with_patterns_only_the_guards_and_the_result_are_mutated() throws IOException {
        assertThat(new MutantGenerator().of(List.of(Patterns.class.getName()), Path.of("src/test/java")))
                .map(GeneratedMutant::id)
                .containsExactlyInAnyOrder(
                        "mutation/MutantGeneratorTest negate-conditionals `case Minus _ when other instanceof Zero -> 1;`",
                        "mutation/MutantGeneratorTest primitive-returns `return switch (sign) {`");
    }

    @Test
    void a_larger_sample_begins_with_the_smaller_one_of_the_same_seed() throws IOException {
        List<GeneratedMutant> all = exampleMutants();

        assertThat(MutantGenerator.sample(all, 1, 6))
                .containsSequence(MutantGenerator.sample(all, 1, 3))
                .hasSize(6)
                .isNotEqualTo(MutantGenerator.sample(all, 2, 6));
    }
}
