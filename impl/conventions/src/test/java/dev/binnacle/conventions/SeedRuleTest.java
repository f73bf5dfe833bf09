package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests take the seeds of their generators from {@code Seeds}, so that one setting renews all of them. The rule reads
 * text, and knows a seed by its name. Random numbers that only fill bytes or make ids may have a constant seed.
 */
class SeedRuleTest {
    private static final Pattern CHOICE =
            Pattern.compile("\\.(next(Int|Long|Boolean|Double|Float|Gaussian)|between|ints|longs|doubles|shuffle)\\(");
    private static final Pattern RANDOM_WITHOUT_SEED = Pattern.compile(
            "new [\\w.]*Random\\((?![^;]*(?i:seed))[^;]*|ThreadLocalRandom\\.current|RandomGenerator\\.getDefault");
    private static final Pattern OWN_SEEDS = Pattern.compile(String.join(
            "|",
            "(long|int|var) \\w*(?i:seed) = -?\\d\\w*",
            "Stream\\.(range|rangeClosed|iterate)\\(\\d[^;>]*\\(seed ->",
            "seed : \\w+Stream\\.\\w+\\(\\d",
            "get(Property|Long|Integer|env)\\(\"[\\w.]*(?i:seed)\"",
            "Math\\.random\\(\\)"));

    /** These files quote forbidden code. */
    private static final List<String> RULES =
            List.of("SeedRuleTest.java", "ArchitectureRulesTest.java", "DeterminismRules.java");

    @Test
    void every_generator_takes_its_seeds_from_the_one_setting() {
        Stream<String> breaches = SourceTree.javaFiles().stream()
                .filter(file -> SourceTree.nameOf(file).contains("/src/test/"))
                .filter(file -> !RULES.contains(file.getFileName().toString()))
                .flatMap(file -> breachesIn(SourceTree.read(file)).map(text -> SourceTree.nameOf(file) + ": " + text));

        assertThat(breaches)
                .as("seeds that -Dbinnacle.seed does not change; use Seeds.of, Seeds.from or Seeds.stream")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var random = new SplittableRandom(1); random.nextInt(5);",
                "new Random().nextBoolean();",
                "ThreadLocalRandom.current().nextLong();",
                "for (int seed = 0; seed < 30; seed++) {}",
                "private static final long SEED = 11;",
                "LongStream.rangeClosed(1, 200)\n.mapToObj(seed -> generate(seed));",
                "for (long seed : LongStream.iterate(1, each -> each + 1).toArray()) {}",
                "Long.getLong(\"binnacle.seed\", 1);"
            })
    void a_seed_from_elsewhere_is_found(String source) {
        assertThat(breachesIn(source)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Random(Seeds.of(7)).nextInt(5);",
                "for (long seed : Seeds.from(0, 30)) { new Random(seed).nextInt(); }",
                "new Random(1).nextBytes(value);"
            })
    void seeds_from_the_setting_and_constant_bytes_pass(String source) {
        assertThat(breachesIn(source)).isEmpty();
    }

    private static Stream<String> breachesIn(String source) {
        return (CHOICE.matcher(source).find() ? Stream.of(OWN_SEEDS, RANDOM_WITHOUT_SEED) : Stream.of(OWN_SEEDS))
                .flatMap(pattern -> pattern.matcher(source).results())
                .map(MatchResult::group);
    }
}
