package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of jobs, the table of suites, the scripts in {@code .ci} and the workflows say the same. */
class SuiteTableTest {
    @Test
    void every_suite_has_a_row() throws IOException {
        try (Stream<Path> files = Files.walk(SourceTree.ROOT.resolve("impl/system-tests/src/test/sh"), 2)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)))
                    .map(file -> String.valueOf(file.getFileName()))
                    .hasSameElementsAs(matches("(?m)^\\| `([a-z][\\w-]*)` \\|.*\\|.*\\|$", section("Suites")));
        }
    }

    @Test
    void every_suite_runs_in_the_gate_or_at_night_or_for_a_release() {
        String scripts = read(".ci/run") + read(".ci/extended") + read(".ci/release");

        assertThat(matches("(?m)^\\| `([a-z][\\w-]*)` \\| ", section("Suites")))
                .isNotEmpty()
                .isSubsetOf(matches("system-tests/run\"? ([\\w-]+)", scripts));
    }

    @Test
    void the_table_of_jobs_names_the_suites_of_each_job() {
        Map<String, String> scripts = new TreeMap<>(Map.of("gate", read(".ci/run")));
        Pattern.compile("(?ms)^part_([\\w-]+)\\(\\) \\{(.*?)^}")
                .matcher(read(".ci/extended"))
                .results()
                .forEach(part -> scripts.put("`" + part.group(1) + "`", part.group(2)));

        assertThat(scripts).hasSizeGreaterThan(1).allSatisfy((job, script) -> {
            List<String> cells = matches("(?m)^\\| " + job + " \\|.*\\|(.*)\\|$", section("Jobs"));
            assertThat(cells)
                    .as("the row of %s in impl/system-tests/README.md", job)
                    .hasSize(1);
            assertThat(matches("`([\\w-]+)`", cells.get(0)))
                    .as("the suites of %s in impl/system-tests/README.md", job)
                    .containsExactlyInAnyOrderElementsOf(matches("system-tests/run ([\\w-]+)", script));
        });
    }

    private static String section(String heading) {
        return matches("(?ms)^## " + heading + "$(.*?)^## ", read("impl/system-tests/README.md"))
                .get(0);
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    @Test
    void the_workflow_for_pull_requests_runs_every_part_of_the_gate() {
        String workflow = read(".github/workflows/gate.yml");

        assertThat(workflow).contains("bash .ci/run ${{ matrix.part }}");
        assertThat(listAfter("part: \\[([^]]*)]", workflow))
                .isEqualTo(listAfter("all_parts=\\((.*)\\)", read(".ci/run")))
                .isEqualTo(matches("(?m)^part_([\\w-]+)\\(\\)", read(".ci/run")));
    }

    @Test
    void the_nightly_workflow_runs_every_part_of_the_extended_checks() {
        String nightly = read(".github/workflows/nightly.yml");
        List<String> jobs = new ArrayList<>(listAfter("part: \\[([^]]*)]", nightly));
        jobs.add("simulation"); // it has a job of its own, in shards

        assertThat(jobs).containsExactlyInAnyOrderElementsOf(listAfter("all_parts=\\((.*)\\)", read(".ci/extended")));
        assertThat(nightly).contains("./binnacle simulate");
    }

    private static List<String> listAfter(String pattern, String text) {
        Matcher list = Pattern.compile(pattern).matcher(text);
        assertThat(list.find()).as(pattern).isTrue();
        return List.of(list.group(1).split(",?\\s+", -1));
    }

    private static String read(String file) {
        return SourceTree.read(SourceTree.ROOT.resolve(file));
    }
}
