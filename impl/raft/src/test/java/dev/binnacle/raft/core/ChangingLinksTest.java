package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.seeds.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The promise of progress holds whatever has happened before. All links are drawn anew several times. In the end a
 * majority is healthy, and only its members have clients. Times are in election timeouts.
 */
class ChangingLinksTest {
    private static final int RUN_COUNT = Integer.getInteger("binnacle.sweep.samples", 150);
    private static final int PROMISED_PAUSE = 20;
    private static final int EARLIER_PHASE_COUNT = 4;

    /** The largest payload that a link passes: it works, it loses entries and proposals, or it is cut. */
    private static final List<Long> PAYLOAD_LIMITS = List.of(Long.MAX_VALUE, Long.MAX_VALUE, 0L, 0L, -1L);

    /** A few late runs are bad luck. The manual says how rare they must be. */
    @ParameterizedTest
    @CsvSource({"3, 0", "5, 1"})
    @Tag("full")
    void a_healthy_majority_commits_in_time_after_any_earlier_faults(int voterCount, int latePerThousand) {
        List<Double> pauses = Seeds.stream(0, RUN_COUNT)
                .mapToObj(seed -> longestPause(voterCount, seed))
                .toList();
        List<String> late = IntStream.range(0, RUN_COUNT)
                .filter(run -> pauses.get(run) > PROMISED_PAUSE)
                .mapToObj(run -> "seed " + Seeds.of(run) + " paused for " + pauses.get(run))
                .toList();
        System.out.printf("%d voters, %d runs, late: %s%n", voterCount, RUN_COUNT, late);

        assertThat(late).hasSizeLessThanOrEqualTo(RUN_COUNT * latePerThousand / 1_000);
        assertThat(pauses).allMatch(pause -> pause <= 2 * PROMISED_PAUSE).anyMatch(pause -> pause > 5);
    }

    private static double longestPause(int voterCount, long seed) {
        var random = new SplittableRandom(seed);
        var cluster = new LinkedCluster(voterCount, 0, seed);
        cluster.delayMessages(random.nextInt(3));
        for (int phase = 0; phase < EARLIER_PHASE_COUNT; phase++) {
            cluster.run(1 + random.nextInt(12), drawLinks(voterCount, random));
        }
        int offset = random.nextInt(voterCount);
        LongPredicate isHealthy = id -> (id + offset) % voterCount <= voterCount / 2;
        cluster.hasClients = member -> isHealthy.test(member.id);
        return cluster.run(
                PROMISED_PAUSE,
                10 * PROMISED_PAUSE,
                drawLinks(voterCount, random)
                        .or(message -> isHealthy.test(message.from()) && isHealthy.test(message.to())));
    }

    private static Predicate<Message> drawLinks(int voterCount, SplittableRandom random) {
        int[] states = random.ints((long) voterCount * voterCount, 0, PAYLOAD_LIMITS.size())
                .toArray();
        return message -> message.payloadBytes()
                <= PAYLOAD_LIMITS.get(states[(int) ((message.from() - 1) * voterCount + message.to() - 1)]);
    }
}
