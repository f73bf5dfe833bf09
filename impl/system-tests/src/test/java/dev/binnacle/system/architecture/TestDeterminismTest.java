package dev.binnacle.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;

/** The tests of all modules do not depend on the speed of the machine. */
class TestDeterminismTest {
    /** Only tests with real processes may use the clock of the system. */
    private static final String REAL_PROCESSES = "dev.binnacle.system.e2e..";

    /** These are real servers with timeouts, which the harness has to judge. */
    private static final String ZOO = "dev.binnacle.harness.zoo..";

    private static final JavaClasses TESTS = BuiltClasses.testClasses();

    @Test
    void no_test_sleeps() {
        noClasses()
                .that()
                .resideOutsideOfPackages(REAL_PROCESSES, ZOO)
                .and()
                .haveSimpleNameNotEndingWith("Races") // Fray runs them in virtual time
                .should()
                .accessTargetWhere(DeterminismRules.sleeps())
                .check(TESTS);
    }

    @Test
    void only_programs_that_measure_read_a_clock() {
        noClasses()
                .that()
                .resideOutsideOfPackages(REAL_PROCESSES, ZOO)
                .and()
                .haveSimpleNameNotEndingWith("Benchmark")
                .and()
                .haveSimpleNameNotEndingWith("Races") // Fray runs them in virtual time
                .should()
                .accessTargetWhere(DeterminismRules.readsClock())
                .check(TESTS);
    }
}
