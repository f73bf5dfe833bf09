package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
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
            for (String module : modulesOf(command.group(1))) {
                assertThat(watched)
                        .as("the sources of %s include %s", command.group(1), module)
                        .anyMatch(Path.of(module)::startsWith);
            }
        });
    }

    /** A module and all that it uses. Those come before it in the build, so one pass backwards finds them. */
    private static List<String> modulesOf(String last) {
        List<String> modules = SourceTree.modules();
        List<String> used = new ArrayList<>();
        StringBuilder poms = new StringBuilder();
        assertThat(modules).contains(last);
        for (int i = modules.indexOf(last); i >= 0; i--) {
            Path module = SourceTree.ROOT.resolve(modules.get(i));
            if (used.isEmpty() || poms.indexOf("<artifactId>binnacle-" + module.getFileName() + "<") >= 0) {
                used.add(modules.get(i));
                poms.append(SourceTree.read(module.resolve("pom.xml")).replaceAll(TEST_DEPENDENCY, ""));
            }
        }
        return used;
    }
}
