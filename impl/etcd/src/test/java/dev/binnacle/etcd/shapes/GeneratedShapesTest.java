package dev.binnacle.etcd.shapes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.seeds.TestSize;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs generated clients at two sizes, and judges their cost without a clock. {@code -Dbinnacle.shapes=100..200} runs
 * other seeds.
 */
public final class GeneratedShapesTest {
    @Test
    void no_client_costs_more_than_its_job_or_takes_more_than_its_share() throws ReflectiveOperationException {
        String[] seeds =
                System.getProperty("binnacle.shapes", "1.." + TestSize.of(24)).split("\\.\\.", 2);
        assertNoViolation(Seeds.of(Long.parseLong(seeds[0])), Seeds.of(Long.parseLong(seeds[1])));
    }

    /** Few shapes spend most of their work on the events of one key, so this test draws until it has two. */
    @Test
    void the_events_of_a_hot_key_cost_no_more_than_others() throws ReflectiveOperationException {
        for (long seed : LongStream.iterate(Seeds.of(1), each -> each + 1)
                .filter(each -> Shape.of(each).watchesHotKey())
                .limit(TestSize.of(2))
                .toArray()) {
            assertNoViolation(seed, seed);
        }
    }

    /** In these two, paused readers on eight connections took each part that another client's list had freed. */
    @Test
    @Tag("full")
    void paused_readers_delay_another_list_only_once() throws ReflectiveOperationException {
        assertNoViolation(Seeds.fixed(111), Seeds.fixed(111));
        assertNoViolation(Seeds.fixed(180), Seeds.fixed(180));
    }

    @Test
    @Tag("full")
    void a_stream_with_hundreds_of_watches_of_one_key_does_not_read_the_history_for_each_write()
            throws ReflectiveOperationException {
        assertNoViolation(Seeds.fixed(5182), Seeds.fixed(5182));
    }

    private void assertNoViolation(long firstSeed, long lastSeed) throws ReflectiveOperationException {
        Class<?> counted = new StepCounter().loadClass(getClass().getName());

        Object violations =
                counted.getMethod("violationsOf", long.class, long.class).invoke(null, firstSeed, lastSeed);

        assertThat(StepCounter.stepCount()).isPositive();
        assertThat((String) violations).isEmpty();
    }

    /** The rules that the first failing shape breaks. */
    public static String violationsOf(long firstSeed, long lastSeed) {

        new ShapeRun(Shape.of(firstSeed)).run(false); // the loading of classes would count as its cost
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            Shape shape = Shape.of(seed);
            ShapeMeter small = new ShapeRun(shape).run(false);
            new ServicesRun(seed, small).run();
            List<String> violations = new ShapeRun(shape.grown()).run(true).violationsBeside(small);
            if (!violations.isEmpty()) {
                return String.join("; ", violations) + " with seed " + seed + ", " + shape;
            }
        }
        return "";
    }
}
