package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    void each_assumed_check_of_the_core_is_listed() throws IOException {
        List<String> methods = SExpression.readAll(ProofModel.read("core.proof")).stream()
                .filter(each -> each.startsWith("assumed-check"))
                .map(each -> "`" + each.rest().get(0).word() + "`")
                .toList();

        assertThat(Files.readString(Path.of("../docs/internals/theorems.md"))).contains(methods);
    }
}
