package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gate checks the small models of who may serve. The night checks all models. */
@Tag("full")
class IdentityModelTest {
    private final SpecTables tables = SpecTables.load();
    private final CheckRunner checks = new CheckRunner(tables, false);

    private static boolean isOfIdentity(SpecModel model) {
        return model.behaviour().module().equals("Identity");
    }

    @Test
    void no_write_is_given_up_one_store_serves_and_no_wait_is_a_dead_end() {
        List<SpecModel> models = tables.smallModels().stream()
                .filter(IdentityModelTest::isOfIdentity)
                .toList();

        assertThat(checks.models(models, result -> System.out.println(result.summary()), line -> {}))
                .isNotEmpty()
                .allSatisfy(IdentityModelTest::assertIsAsExpected);
    }

    @Test
    void each_property_has_mutants_that_break_it() {
        List<SpecMutant> mutants = tables.mutants().stream()
                .filter(mutant -> isOfIdentity(mutant.model()))
                .toList();

        assertThat(mutants)
                .map(SpecMutant::brokenProperty)
                .containsAll(mutants.getFirst().model().claim().all());
        assertThat(checks.mutants(mutants, result -> System.out.println(result.summary())))
                .allSatisfy(IdentityModelTest::assertIsAsExpected);
    }

    private static void assertIsAsExpected(ModelCheckResult result) {
        assertThat(result.isAsExpected()).as(result::summary).isTrue();
    }
}
