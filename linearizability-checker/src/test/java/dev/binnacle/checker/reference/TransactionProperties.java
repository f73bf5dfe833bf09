package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.cycles.ConsistencyModel;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Transactions get the verdict of the reference under every consistency model, in every format. */
class TransactionProperties {
    @Property(tries = 1)
    @Tag("full")
    void small_histories_of_lists_agree_with_the_reference(@ForAll Random random) {
        compareAll(random, "list-append");
    }

    @Property(tries = 1)
    void small_histories_of_registers_agree_with_the_reference(@ForAll Random random) {
        compareAll(random, "multi-register");
    }

    @Property(tries = 1)
    void small_histories_of_plume_agree_with_the_reference(@ForAll Random random) {
        Agreement agreement = new Agreement("plume");
        while (agreement.isOpen()) {
            List<List<Object>> lines = PlumeText.generate(random);
            String level = PlumeText.LEVELS.get(random.nextInt(PlumeText.LEVELS.size()));
            if (lines.stream()
                    .anyMatch(line -> line.get(0).equals("r") && !line.get(4).equals(-1L))) {
                agreement.expect(
                        PlumeText.isValid(level, lines).orElseThrow(),
                        Agreement.check(
                                PlumeText.write(lines), CheckOptions.defaults().withConsistency(level)),
                        () -> level + " " + lines + "\n");
            }
        }
        agreement.requireBothVerdicts();
    }

    private static void compareAll(Random random, String model) {
        boolean isList = model.equals("list-append");
        for (ConsistencyModel level : ConsistencyModel.values()) {
            Agreement agreement = new Agreement(model + " " + level);
            while (agreement.isOpen()) {
                Object initial = isList || random.nextInt(4) > 0 ? null : (Object) 0L;
                CheckOptions options = CheckOptions.defaults().withModel(model).withConsistency(level.toString());
                List<Call> calls = RandomTransactions.generate(random, isList, initial);
                agreement.expect(
                        TransactionReference.isValid(level.toString(), isList, initial, calls),
                        calls,
                        FileFormat.random(random),
                        initial == null ? options : options.withInitial(initial));
            }
            agreement.requireBothVerdicts();
        }
    }
}
