package dev.binnacle.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class ChangeTest {
    private static final String TABLE = """
            [tests]
            claim   the affected tests pass
            gate    mkdir -p target && echo $(without_unaffected_tests) >target/option

            [proof]
            claim   it covers one module
            covers  raft
            gate    true

            [campaign]
            claim   it covers a module that uses another
            covers  server
            gate    true

            [manual]
            claim   it covers pages
            covers  docs
            gate    true
            """;

    @TempDir
    Path root = Path.of("set by JUnit");

    private Checkout committed() throws Exception {
        Checkout checkout = Checkout.create(root, TABLE);
        checkout.write("raft/src/main/Core.java", "old");
        checkout.write("raft/src/test/java/raft/CoreTest.java", "reads docs/rules.md");
        checkout.write("server/src/test/java/server/ServerTest.java", "");
        checkout.commit();
        return checkout;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
                    raft/src/main/Core.java,  tests proof campaign,        raft server
                    server/src/main/New.java, tests campaign,              server
                    tool/pom.xml,             tests,                       tool
                    raft/README.md,           tests proof,                 ''
                    docs/other.md,            tests manual,                ''
                    docs/rules.md,            tests proof manual,          raft
                    .mvn/member.args,         tests proof campaign manual, raft server tool
                    """)
    void a_file_affects_its_module_the_users_of_that_and_the_modules_whose_tests_name_it(
            String file, String checks, String modules) throws Exception {
        committed().write(file, "new");

        Change change = Change.since("HEAD", root, Modules.read(root));

        assertThat(CheckTable.read(root).rows().stream().filter(change::affects).map(Check::name))
                .containsExactly(checks.split(" ", -1));
        assertThat(String.join(" ", change.affectedModules())).isEqualTo(modules);
    }

    @Test
    void a_moved_file_also_affects_the_module_that_it_has_left() throws Exception {
        committed().bash("git mv raft/src/main/Core.java tool");

        assertThat(Change.since("HEAD", root, Modules.read(root)).affectedModules())
                .containsExactly("raft", "server", "tool");
    }

    @Test
    void without_a_change_nothing_runs() throws Exception {
        assertThat(committed().run("gate", "--since", "HEAD").lastLine()).isEqualTo("0 passed, 0 failed");
    }

    @Test
    void maven_leaves_out_the_tests_of_unaffected_modules_but_none_in_a_whole_run() throws Exception {
        Checkout checkout = committed();
        checkout.write("server/src/main/New.java", "");

        assertThat(checkout.run("gate", "--since", "HEAD").lastLine()).isEqualTo("2 passed, 0 failed");
        assertThat(checkout.read("target/option")).startsWith("-Dsurefire.excludesFile=");
        assertThat(checkout.read("target/ci/gate/tests.excluded")).isEqualTo("raft/CoreTest.java\n**/*$*\n");

        assertThat(checkout.run("gate").lastLine()).isEqualTo("4 passed, 0 failed");
        assertThat(checkout.read("target/option")).isBlank();
    }
}
