package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.refinement.ProvedCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual names what the proof leaves out. */
class ProofPageTest {
    @Test
    void the_assumptions_name_repeated_proposals_restores_and_a_lost_majority() throws IOException {
        String page = Files.readString(Path.of("../docs/internals/theorems.md"));

        assertThat(page.substring(page.indexOf("## What the theorems assume")))
                .contains("A forwarded proposal arrives at most once", "A restore", "--force-new-cluster");
        assertThat(page).contains("[form a new cluster](../concepts/healing.md)");
    }

    @Test
    void the_duties_of_the_callers_are_just_the_assume_lines_of_the_proofs() throws IOException {
        String page = Files.readString(Path.of("../docs/internals/theorems.md"));
        String table = page.substring(page.indexOf("| code | assumption |"), page.indexOf("### Exceptions"));
        List<String> listed = Pattern.compile("(?m)^\\|[^|]*\\| ([^|]*\\.)( †)? \\|$")
                .matcher(table)
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(assumeLines()).allMatch(line -> line.rest().getFirst().isQuoted(), "begins with a sentence");
        assertThat(listed)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(assumeLines().stream()
                        .flatMap(line -> line.rest().stream())
                        .filter(SExpression::isQuoted)
                        .map(SExpression::word)
                        .distinct()
                        .toList());
    }

    private static List<SExpression> assumeLines() {
        return Stream.of(ProvedCode.values())
                .flatMap(code -> code.files().stream())
                .flatMap(file -> SExpression.readAll(ProofModel.read(file)).stream())
                .flatMap(ProofPageTest::withParts)
                .filter(part -> part.startsWith("assume"))
                .toList();
    }

    private static Stream<SExpression> withParts(SExpression expression) {
        return expression instanceof SExpression.Items
                ? Stream.concat(
                        Stream.of(expression), expression.items().stream().flatMap(ProofPageTest::withParts))
                : Stream.of(expression);
    }

    @Test
    void each_assumed_check_of_the_core_is_listed() throws IOException {
        List<String> methods = SExpression.readAll(ProofModel.read("core.proof")).stream()
                .filter(each -> each.startsWith("assumed-check"))
                .map(each -> "`" + each.rest().get(0).word() + "`")
                .toList();

        assertThat(Files.readString(Path.of("../docs/internals/theorems.md"))).contains(methods);
    }
}
