package dev.binnacle.system.architecture;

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

/** The table of the shell suites, the scripts in {@code .ci} and the workflows say the same. */
class SuiteTableTest {
    private static final Path MODULE = SourceTree.ROOT.resolve(SourceTree.THIS_MODULE);
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z][a-z0-9-]*)` \\|.*\\| ([a-z, ]+) \\|$");

    @Test
    void every_suite_has_a_row_with_the_jobs_that_run_it() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        ROW.matcher(SourceTree.read(MODULE.resolve("README.md")))
                .results()
                .forEach(row -> listed.put(row.group(1), row.group(2)));

        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(MODULE.resolve("src/test/sh"), 2)) {
            files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .map(file -> String.valueOf(file.getFileName()))
                    .forEach(suite -> found.put(suite, jobsOf(suite)));
        }

        assertThat(listed).isEqualTo(found);
    }

    private static String jobsOf(String suite) {
        Pattern call = Pattern.compile("system-tests/run " + suite + "\\s");
        List<String> jobs = new ArrayList<>();
        if (call.matcher(read(".ci/run")).find()) {
            jobs.add("gate");
        }
        if (call.matcher(read(".ci/extended")).find()) {
            jobs.add("nightly");
        }
        return jobs.isEmpty() ? "by hand" : String.join(", ", jobs);
    }

    @Test
    void the_workflow_for_pull_requests_runs_the_gate() {
        assertThat(read(".github/workflows/gate.yml")).contains("bash .ci/run");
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
