package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Contact;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.replication.rules.ServingRules.Sign;
import dev.binnacle.replication.rules.ServingRules.Stake;
import dev.binnacle.spec.SpecValues;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** TLC computes the functions of {@code Serving.tla}, and {@link ServingRules} must agree. */
@Tag("full")
class ServingModelTest {
    /** For each stake and order, TLC decides on every set of the signs that the rules of these two mention. */
    private static final String TABLES = """
            RECURSIVE Words(_)
            Words(set) == IF set = {} THEN "" ELSE LET one == CHOOSE w \\in set : TRUE IN " " \\o one \\o Words(set \\ {one})
            Mentioned(stake, order) == {Rules[stake, order][i][1] : i \\in DOMAIN Rules[stake, order]} \\ {"NONE"}
            ASSUME PrintT("signs" \\o Words(Signs))
            ASSUME \\A stake \\in Stakes, contact \\in Contacts :
              PrintT("admit " \\o stake \\o " " \\o contact \\o " " \\o Admit(stake, contact))
            ASSUME \\A stake \\in Stakes, order \\in Orders : \\A seen \\in SUBSET Mentioned(stake, order) :
              LET rule == Decide(stake, order, LAMBDA sign : sign \\in seen)
              IN PrintT("decide " \\o stake \\o " " \\o order \\o " " \\o rule[1] \\o " " \\o rule[2] \\o Words(seen))
            """;

    private static final Map<String, List<List<String>>> MODEL = SpecValues.printedBy("Serving", TABLES).stream()
            .map(line -> List.of(line.split(" ", -1)))
            .collect(Collectors.groupingBy(
                    List::getFirst, Collectors.mapping(words -> words.subList(1, words.size()), Collectors.toList())));

    private static List<List<String>> rows(String kind) {
        return MODEL.getOrDefault(kind, List.of());
    }

    private static Set<Sign> signsOf(List<String> words) {
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        words.forEach(word -> signs.add(Sign.valueOf(word)));
        return signs;
    }

    /** The code sees signs only by asking for them. It asks for no other than the model, so no other can matter. */
    @Test
    void the_code_decides_as_the_model_does_on_all_inputs() {
        Map<List<String>, List<List<String>>> cases =
                rows("decide").stream().collect(Collectors.groupingBy(row -> row.subList(0, 2)));

        assertThat(signsOf(rows("signs").getFirst())).isEqualTo(EnumSet.complementOf(EnumSet.of(Sign.NONE)));
        assertThat(cases).hasSize(Stake.values().length * Order.values().length);
        cases.forEach((key, table) -> {
            Set<Sign> mentioned = signsOf(table.stream()
                    .flatMap(row -> row.subList(4, row.size()).stream())
                    .toList());
            Set<Sign> asked = EnumSet.noneOf(Sign.class);
            for (List<String> row : table) {
                Set<Sign> seen = signsOf(row.subList(4, row.size()));
                Rule rule = ServingRules.decide(Stake.valueOf(key.get(0)), Order.valueOf(key.get(1)), sign -> {
                    asked.add(sign);
                    return seen.contains(sign);
                });
                assertThat(List.of(rule.sign().name(), rule.action().name()))
                        .as("the decision for %s with %s", key, seen)
                        .isEqualTo(row.subList(2, 4));
            }
            assertThat(table).hasSize(1 << mentioned.size());
            assertThat(asked).as("the signs for %s", key).isEqualTo(mentioned);
        });
    }

    @Test
    void the_code_admits_as_the_model_does_on_all_inputs() {
        assertThat(rows("admit"))
                .hasSize(Stake.values().length * Contact.values().length)
                .allSatisfy(
                        row -> assertThat(ServingRules.admit(Stake.valueOf(row.get(0)), Contact.valueOf(row.get(1))))
                                .as("%s", row)
                                .isEqualTo(Action.valueOf(row.get(2))));
    }
}
