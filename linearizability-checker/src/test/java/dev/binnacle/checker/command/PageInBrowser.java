package dev.binnacle.checker.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.benchmark.EtcdHistoryGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the pages of a violation and of a million operations in headless Chromium. {@code impl/system-tests/run page}
 * runs it and names the browser in the environment variable CHROMIUM and, optionally, a folder for screenshots in
 * SCREENSHOTS.
 */
class PageInBrowser {
    private static final Path HISTORIES = Path.of("src/test/resources/dev/binnacle/checker/histories");
    private static final double FRAME_MS_MAX = 500;

    /**
     * Zooms through the history, searches, and writes the results into the title. Requests for other resources are
     * counted.
     */
    private static final String MEASURING_SCRIPT = """
            <script>
            const opened = { lanes: window.page.lanes, key: document.getElementById("keyfilter").value };
            const times = []; for (let k = 0; k < 20; k++) { const start = performance.now(); \
            window.page.view2(window.page.last * k / 40,
              window.page.last * (k + 1) / 25); window.page.paint(); times.push(performance.now() - start); }
            document.getElementById("search").value = "put"; document.getElementById("search").oninput();
            document.title = JSON.stringify({ opened, count: window.page.count, pinned: window.page.pinned, matches: \
            window.page.matches,
              worstMs: Math.max(...times), verdict: document.getElementById("verdict").textContent,
              explanation: document.getElementById("explanation").textContent, detail: \
            document.getElementById("detail").textContent,
              requests: performance.getEntriesByType("resource").length });
            </script></body>""";

    @TempDir
    Path directory;

    @Test
    void a_violation_is_explained_and_its_core_is_shown() throws Exception {
        Path page = report(HISTORIES.resolve("violation/register-stale-read-compressed.jsonl.gz"));

        String title = titleAfterMeasuring(page);

        screenshot(page, "violation.png");
        assertThat(title)
                .contains("\"count\":3")
                .contains("\"verdict\":\"VIOLATION\"")
                .contains("missed 'write 2' by client 2")
                .contains("\"requests\":0");
    }

    @Test
    void a_violation_opens_with_its_key_and_its_clients_and_names_events_by_their_lines() throws Exception {
        Path page = report(HISTORIES.resolve("violation/independent-key-lost-its-write.edn"));

        assertThat(titleAfterMeasuring(page))
                .contains("\"key\":\"8\"", "call: line 7, return: line 8")
                .doesNotContain("client 0\"", " ns");
    }

    @Test
    void a_million_operations_are_drawn_smoothly() throws Exception {
        Path history = directory.resolve("million.jsonl");
        EtcdHistoryGenerator.write(history, new EtcdHistoryGenerator.WorkloadOptions(50, 1_000_000, 100, 10, true, 1));
        Path page = report(history);

        String title = titleAfterMeasuring(page);

        screenshot(page, "million.png");
        assertThat(title)
                .contains("\"count\":1000000")
                .contains("\"verdict\":\"LINEARIZABLE\"")
                .contains("\"requests\":0");
        double worstMs = Double.parseDouble(title.replaceAll(".*\"worstMs\":([0-9.]+).*", "$1"));
        assertThat(worstMs).as("the slowest of 20 frames").isLessThan(FRAME_MS_MAX);
    }

    private Path report(Path history) {
        Path page = directory.resolve("page.html");
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        int code = new CheckCommand(discarded, discarded, directory)
                .run(new String[] {"check", history.toString(), "--report", page.toString()});
        assertThat(code).isLessThanOrEqualTo(1);
        return page;
    }

    private String titleAfterMeasuring(Path page) throws IOException, InterruptedException {
        Path measuredPage = directory.resolve("probed.html");
        Files.writeString(measuredPage, Files.readString(page).replace("</body>", MEASURING_SCRIPT));
        Path dom = directory.resolve("dom.html");
        open(dom, measuredPage, "--dump-dom");
        String html = Files.readString(dom, StandardCharsets.UTF_8);
        int start = html.indexOf("<title>") + "<title>".length();
        return html.substring(start, html.indexOf("</title>"))
                .replace("&quot;", "\"")
                .replace("&amp;", "&");
    }

    private void screenshot(Path page, String name) throws IOException, InterruptedException {
        String folder = System.getenv("SCREENSHOTS");
        if (folder != null) {
            open(directory.resolve("unused"), page, "--screenshot=" + Path.of(folder, name));
        }
    }

    private void open(Path output, Path page, String action) throws IOException, InterruptedException {
        String browser = System.getenv("CHROMIUM");
        assertThat(browser).as("CHROMIUM names the browser").isNotNull();
        List<String> words = new ArrayList<>(List.of(
                browser,
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-sync",
                "--disable-background-networking",
                "--disable-component-update",
                "--window-size=1400,900",
                "--user-data-dir=" + directory.resolve("profile"),
                "--virtual-time-budget=5000"));
        words.addAll(List.of(action, page.toUri().toString()));
        Process process = new ProcessBuilder(words)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor(300, TimeUnit.SECONDS))
                .as("the browser ends")
                .isTrue();
    }
}
