package dev.binnacle.simulation.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.rules.Contact;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.spec.SpecValues;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** TLC prints the functions of {@code Serving.tla}, and {@link ServingRules} must agree. */
@Tag("full")
class ServingModelTest {
    private static final List<String> MODEL = SpecValues.printedBy("Serving", """
            RECURSIVE Words(_)
            Words(rules) == IF rules = <<>> THEN "" ELSE " " \\o rules[1][1] \\o " " \\o rules[1][2] \\o Words(Tail(rules))
            ASSUME \\A state \\in States, contact \\in Contacts :
              PrintT("admit " \\o state \\o " " \\o contact \\o " " \\o Admit(state, contact))
            ASSUME \\A state \\in States, intent \\in Intents :
              PrintT("rules " \\o state \\o " " \\o intent \\o Words(Rules[state, intent]))
            """);

    @Test
    void the_code_has_the_rules_of_the_model_in_their_order() {
        Stream<String> ofCode = Stream.of(MemberState.values())
                .flatMap(state -> Stream.of(Intent.values())
                        .map(intent -> ServingRules.rulesOf(state, intent).stream()
                                .map(rule -> rule.observation() + " " + rule.action())
                                .collect(Collectors.joining(" ", "rules " + state + " " + intent + " ", ""))));

        assertThat(ofCode).containsExactlyInAnyOrderElementsOf(linesOf("rules"));
    }

    @Test
    void the_code_admits_as_the_model_does_on_all_inputs() {
        Stream<String> ofCode = Stream.of(MemberState.values())
                .flatMap(state -> Stream.of(Contact.values())
                        .map(contact -> "admit " + state + " " + contact + " " + ServingRules.admit(state, contact)));

        assertThat(ofCode).containsExactlyInAnyOrderElementsOf(linesOf("admit"));
    }

    private static List<String> linesOf(String kind) {
        return MODEL.stream().filter(line -> line.startsWith(kind)).toList();
    }
}
