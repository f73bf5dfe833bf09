package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The launcher cannot ask Maven at each start, so it lists the sources of each command. Maven must agree. */
class LauncherSourcesTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(?:commands=')?[a-z]+\\|([a-z/-]+)\\|([a-z/ -]+)\\|");

    /** No command runs what only the tests of a module use. */
    private static final String TEST_DEPENDENCY = "<artifactId>[^<]*</artifactId>\\s*<scope>test</scope>";

    @Test
    void a_change_in_any_module_of_a_command_makes_the_launcher_build_it() {
        List<MatchResult> commands = COMMAND.matcher(SourceTree.read(SourceTree.ROOT.resolve("binnacle")))
                .results()
                .toList();

        assertThat(commands).isNotEmpty().allSatisfy(command -> {
            List<String> watched = List.of(command.group(2).split(" ", -1));
            for (String module : SourceTree.modules()) {
                if (module.equals(command.group(1)) || dependsOn(command.group(1), module)) {
                    assertThat(watched)
                            .as("the sources of %s include %s", command.group(1), module)
                            .anyMatch(Path.of(module)::startsWith);
                }
            }
        });
    }

    private static boolean dependsOn(String module, String other) {
        String pom = SourceTree.read(SourceTree.ROOT.resolve(module).resolve("pom.xml"))
                .replaceAll(TEST_DEPENDENCY, "");
        List<String> modules = SourceTree.modules();
        return modules.subList(0, modules.indexOf(module)).stream()
                .filter(used ->
                        pom.contains("<artifactId>binnacle-" + Path.of(used).getFileName() + "<"))
                .anyMatch(used -> used.equals(other) || dependsOn(used, other));
    }
}
