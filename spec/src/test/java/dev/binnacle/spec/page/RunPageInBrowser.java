package dev.binnacle.spec.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operates the page in headless Chromium. {@code impl/system-tests/run page} names the browser in CHROMIUM. */
class RunPageInBrowser {
    private static final String READER = """
            <script>
            const count = selector => document.querySelectorAll(selector).length;
            const press = key => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
            const seen = [];
            const look = name => {
              const row = document.querySelector(".selected").getBoundingClientRect();
              const isVisible = document.elementFromPoint(20, row.y + row.height / 2)?.closest(".selected");
              seen.push(`${name}: ${isVisible?.id}, ${count("#members .entry")} entries`);
            };
            look("opened");
            seen.push(`${count(".step") <= 40 ? "few" : "many"} steps`);
            byId("all").click();
            press("Home"); look("home");
            seen.push(`${count(".arrow") > 100 ? "many" : "few"} arrows, ${count(".loss")} loss`);
            press("ArrowDown"); press("ArrowRight"); look("forward");
            press("ArrowLeft"); look("back");
            findNext("proposes"); look("found");
            seen.push(`${performance.getEntriesByType("resource").length} requests, ${count("img")} images`);
            document.title = seen.join("; ");
            </script></body>""";

    @Test
    void the_page_opens_at_the_failure_and_the_keys_step_through_the_run(@TempDir Path folder) throws Exception {
        String script = "timeout m1\ndrop m1 m3\nsettle\n" + "propose m1\nsettle\n".repeat(60) + "expect m1 role <img>";
        RunPage page = ScriptRun.of(Script.parse(script)).page();
        Path file = Files.writeString(folder.resolve("run.html"), page.html().replace("</body>", READER));

        assertThat(titleOf(file).split("; ", -1))
                .containsExactly(
                        "opened: step-" + page.stepCount() + ", 48 entries",
                        "few steps",
                        "home: step-1, 0 entries",
                        "many arrows, 1 loss",
                        "forward: step-3, 1 entries",
                        "back: step-2, 0 entries",
                        "found: step-12, 4 entries",
                        "0 requests, 0 images");
    }

    private static String titleOf(Path page) throws IOException, InterruptedException {
        Path dom = page.resolveSibling("dom.html");
        Process browser = new ProcessBuilder(
                        System.getenv().getOrDefault("CHROMIUM", "chromium"),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--window-size=1400,900",
                        "--user-data-dir=" + page.resolveSibling("profile"),
                        "--dump-dom",
                        page.toUri().toString())
                .redirectOutput(dom.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(browser.waitFor(300, TimeUnit.SECONDS))
                    .as("the browser ends")
                    .isTrue();
        } finally {
            browser.destroy();
        }
        return Files.readString(dom).split("</?title>", -1)[1];
    }
}
