package dev.binnacle.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.ProofModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each theorem of the manual can fail, and says something that the others do not say. */
class TheoremsTest {
    private static final Pattern THEOREM = Pattern.compile("(?m)^\\d+\\. (.*(\n +.*)*)");
    private static final Pattern FORMULA = Pattern.compile("(?:`|^\\*\\*)([A-Z]\\w+)(?:`|\\.\\*\\*)");
    private static final Pattern PLANTED_BUG = Pattern.compile("\\(bug `([a-z-]+)`\\)");
    private static final Pattern BUG_THAT_THE_PROOF_FINDS = Pattern.compile("(?m)^mutant (\\S+)\n( .*\n)*? {4}proof ");

    @Test
    void the_manual_names_just_the_safety_properties_of_the_models() throws IOException {
        List<String> theorems = theoremsUnder("Theorems about the model");

        assertThat(theorems).allSatisfy(theorem -> assertThat(theorem).containsPattern(FORMULA));
        assertThat(theorems.stream().flatMap(theorem -> find(FORMULA, theorem).stream()))
                .containsExactlyInAnyOrderElementsOf(Proof.all().stream()
                        .flatMap(proof -> propertiesOf(proof.model()).stream())
                        .toList());
    }

    @Test
    void the_second_checker_demands_every_safety_property() throws IOException {
        String program = Files.readString(Path.of("recheck.py"));

        for (Proof proof : Proof.all()) {
            List<String> lines = find(Pattern.compile("(?m)^    \"" + proof.name() + "\": \"(.*)\",$"), program);
            assertThat(String.join(" ", lines).split(" ", -1))
                    .as("the theorems of %s in recheck.py", proof.name())
                    .containsExactlyInAnyOrderElementsOf(propertiesOf(proof.model()));
        }
    }

    /** The suite {@code planted-bugs} runs the proof with these bugs. */
    @Test
    void each_theorem_about_the_code_names_a_planted_bug_that_the_proof_must_find() throws IOException {
        List<String> bugs = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../impl/mutation/catalogue"))) {
            for (Path file : files.toList()) {
                bugs.addAll(find(BUG_THAT_THE_PROOF_FINDS, Files.readString(file)));
            }
        }

        assertThat(theoremsUnder("Theorems about the code").stream().map(theorem -> find(PLANTED_BUG, theorem)))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allSatisfy(named -> assertThat(named).isNotEmpty().isSubsetOf(bugs));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("dev.binnacle.spec.proof.Proof#all")
    void each_property_is_the_only_one_that_the_run_of_some_mutant_violates(Proof proof) {
        assertThat(proof.mutants().stream().map(mutant -> mutant.play().problem()))
                .containsAll(propertiesOf(proof.model()).stream()
                        .map(name -> "violates " + name)
                        .toList());
    }

    /** Raft's properties rest on each other: a run that has violated one can mostly go on to violate more. */
    static Stream<Proof> proofsBesideRaft() {
        return Proof.all().stream().filter(proof -> !proof.name().equals("raft"));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("proofsBesideRaft")
    void each_property_has_a_mutant_with_which_all_others_are_still_proved(Proof proof) {
        List<ProofMutant> mutants = proof.mutants();
        List<String> properties = propertiesOf(proof.model());

        assertThat(properties)
                .allSatisfy(property -> assertThat(mutants)
                        .filteredOn(mutant -> mutant.claimsToBreakOnly(property))
                        .as("mutants with (alone %s ...)", property)
                        .isNotEmpty()
                        .allSatisfy(mutant -> {
                            ProofModel remainder = mutant.remainder();
                            assertThat(mutant.play().problem()).isEqualTo("violates " + property);
                            assertThat(remainder.safety()).hasSize(properties.size() - 1);
                            assertThat(Prover.prove(remainder, proof.knownPremises())
                                            .failures())
                                    .isEmpty();
                        }));
    }

    private static List<String> propertiesOf(ProofModel model) {
        return model.safety().stream().map(Conjunct::name).toList();
    }

    private static List<String> theoremsUnder(String heading) throws IOException {
        return Stream.of(Files.readString(Path.of("../docs/internals/theorems.md"))
                        .split("\n## "))
                .filter(section -> section.startsWith(heading))
                .flatMap(section -> find(THEOREM, section).stream())
                .toList();
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
