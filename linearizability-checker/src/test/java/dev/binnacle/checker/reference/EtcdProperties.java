package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.report.Report;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Histories of etcd with leases, compaction and watches get the verdict of the reference. */
class EtcdProperties {
    @Property(tries = 1)
    void small_histories_agree_with_the_reference(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd");
        while (agreement.isOpen()) {
            int count = 2 + random.nextInt(9);
            RandomEtcdHistory history =
                    new RandomEtcdHistory(random, count, random.nextInt(3) * 0.2, random.nextInt(count + 1));
            if (history.calls.stream().anyMatch(call -> call.response() != null)) {
                agreement.expect(
                        EtcdReference.isLinearizable(history.calls, history.watches, UnaryOperator.identity()),
                        check(history),
                        history::jsonLines);
            }
        }
        agreement.requireBothVerdicts();
    }

    @Property(tries = 1)
    void small_histories_of_the_robustness_tests_agree_with_the_reference(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd's robustness tests");
        while (agreement.isOpen()) {
            int count = 2 + random.nextInt(9);
            List<EtcdReference.Call> calls =
                    new RandomEtcdHistory(random, count, random.nextInt(3) * 0.2, random.nextInt(count)).calls;
            if (calls.stream().allMatch(RobustnessFormat::canExpress)
                    && calls.stream().anyMatch(call -> call.response() != null)) {
                String file = RobustnessFormat.write(calls);
                agreement.expect(
                        EtcdReference.isLinearizable(calls, List.of(), RobustnessFormat::recordedPart),
                        Agreement.check(file.getBytes(StandardCharsets.UTF_8), CheckOptions.defaults()),
                        () -> file);
            }
        }
        agreement.requireBothVerdicts();
    }

    @Property(tries = 1)
    void long_histories_of_a_correct_store_pass(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd");
        for (int count = 0; count < Agreement.HISTORIES / 100; count++) {
            RandomEtcdHistory history = new RandomEtcdHistory(random, 2_000, 0.02, 2_000 + 1);
            agreement.expect(true, check(history), () -> "");
        }
    }

    @Property(tries = 1)
    void a_correct_store_passes_if_its_ranges_return_only_keys_or_counts(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd without values");
        while (agreement.isOpen()) {
            RandomEtcdHistory history =
                    new RandomEtcdHistory(random, 4 + random.nextInt(7), random.nextInt(3) * 0.2, -1);
            String file = history.jsonLines(random.nextBoolean() ? "keysOnly" : "countOnly");
            if (history.calls.stream().anyMatch(call -> call.response() != null)) {
                agreement.expect(
                        true,
                        Agreement.check(file.getBytes(StandardCharsets.UTF_8), CheckOptions.defaults()),
                        () -> file);
            }
        }
    }

    private static Report check(RandomEtcdHistory history) {
        return Agreement.check(history.jsonLines().getBytes(StandardCharsets.UTF_8), CheckOptions.defaults());
    }
}
