package dev.binnacle.conventions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The launchers of a checkout and of the packages list their commands in the same groups, order and words. */
@EnabledOnOs(OS.LINUX)
class LauncherHelpTest {
    @TempDir
    Path home = Path.of("set by JUnit");

    /** The headings and the commands. */
    private static List<String> listOf(Path launcher) throws IOException {
        Process process = new ProcessBuilder("/bin/sh", launcher.toString(), "--help").start();
        return new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .filter(line -> line.endsWith(":") || line.startsWith("  "))
                .toList();
    }

    private static List<String> listOfCheckout() throws IOException {
        return listOf(SourceTree.ROOT.resolve("binnacle"));
    }

    private List<String> listOfPackage() throws IOException {
        return listOf(Files.copy(
                SourceTree.ROOT.resolve("impl/distribution/src/main/package/bin/binnacle"),
                Files.createDirectory(home.resolve("bin")).resolve("binnacle")));
    }

    @Test
    void the_commands_are_in_three_groups() throws IOException {
        assertThat(listOfCheckout())
                .filteredOn(line -> line.endsWith(":"))
                .containsExactly("Run a cluster:", "Check a store:", "Check Binnacle:");
    }

    @Test
    void an_archive_lists_what_a_checkout_lists_except_the_command_spec() throws IOException {
        Files.createDirectories(home.resolve("lib/tools"));

        assertThat(listOfPackage())
                .isEqualTo(listOfCheckout().stream()
                        .filter(line -> !line.startsWith("  spec "))
                        .toList());
    }

    @Test
    void a_package_without_the_tools_ends_the_same_list_with_the_checker() throws IOException {
        List<String> listed = listOfPackage();

        assertThat(listOfCheckout()).startsWith(listed.toArray(String[]::new));
        assertThat(listed).last().asString().startsWith("  check ");
    }
}
