package dev.binnacle.checker.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a check writes keep the values of a history private, and keep them text. */
class WrittenFilesTest {
    private static final String VIOLATION = """
            {:process 0 :type :invoke :f :write :value "a"} {:process 0 :type :ok :f :write :value "a"}
            {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value "```</b>]]>&\\uffff"}
            """;

    @TempDir
    Path directory;

    private Path history;
    private Path out;

    @BeforeEach
    void createFiles() throws IOException {
        history = Files.writeString(directory.resolve("x\n```\n# y.edn"), VIOLATION);
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
        out = Files.createDirectory(directory.resolve("out"));
    }

    private void check(List<Path> files, String... outputs) {
        List<String> arguments =
                new ArrayList<>(files.stream().map(Path::toString).toList());
        Stream.of(outputs).forEach(name -> arguments.add("--" + name + "=" + out.resolve(name)));
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        assertThat(new CheckCommand(silent, silent, out).run(arguments.toArray(String[]::new)))
                .isEqualTo(1);
    }

    private List<String> modes() throws IOException {
        List<String> modes = new ArrayList<>();
        try (Stream<Path> files = Files.list(out)) {
            for (Path file : files.toList()) {
                modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        return modes;
    }

    @Test
    void the_page_that_nobody_asked_for_is_private() throws IOException {
        check(List.of(history));

        assertThat(modes()).containsExactly("rw-------");
    }

    @Test
    void all_files_in_a_shared_folder_are_private_even_if_they_existed() throws IOException {
        Files.setAttribute(out, "unix:mode", Integer.parseInt("1777", 8));
        Files.createFile(out.resolve("json"));

        check(List.of(history), "report", "json", "junit", "summary");

        assertThat(modes()).hasSize(4).containsOnly("rw-------");
    }

    @Test
    void all_files_about_a_private_history_are_private() throws IOException {
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-------"));

        check(List.of(history), "report", "json", "junit", "summary");

        assertThat(modes()).hasSize(4).containsOnly("rw-------");
    }

    @Test
    void other_files_have_the_usual_mode() throws IOException {
        Files.createFile(out.resolve("usual"));

        check(List.of(history), "report", "json", "junit", "summary");

        assertThat(modes()).hasSize(5).containsOnly(modes().get(0));
    }

    @Test
    void the_xml_is_well_formed_whatever_the_values_are() throws Exception {
        check(List.of(history), "junit");

        var xml = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(out.resolve("junit").toFile());
        assertThat(xml.getElementsByTagName("failure").item(0).getTextContent()).contains("```</b>]]>&?");
    }

    @Test
    void the_summary_is_appended_and_no_name_or_value_can_end_its_block() throws IOException {
        Path summary = Files.writeString(out.resolve("summary"), "earlier step");

        check(List.of(history), "summary");

        assertThat(Files.readString(summary))
                .startsWith("earlier step\n### binnacle check: 1 VIOLATION\n\n````text\nVIOLATION")
                .endsWith("\n````\n");
        assertThat(Files.readAllLines(summary))
                .filteredOn(line -> line.contains("````"))
                .hasSize(2);
    }

    @Test
    void the_summary_of_many_files_counts_all_and_shows_some() throws IOException {
        List<Path> files = new ArrayList<>(Collections.nCopies(25, history));
        files.add(directory.resolve("absent"));

        check(files, "summary");

        assertThat(out.resolve("summary")).content().contains("25 VIOLATION", "no such file", "worst 20 of 26 results");
    }
}
