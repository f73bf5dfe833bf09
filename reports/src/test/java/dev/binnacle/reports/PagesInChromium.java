package dev.binnacle.reports;

import dev.binnacle.cli.Main;
import dev.binnacle.reports.run.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens the pages in Chromium in two widths, in light and dark, and operates their controls: {@code PagesInChromium
 * DIRECTORY CHROMIUM}. Run by {@code impl/system-tests/run report-pages}, not by the build. Saves a screenshot of each
 * page in the directory.
 */
final class PagesInChromium {
    private static final int[] WIDTHS = {1280, 420};

    private final Path directory;
    private final Browser browser;
    private final List<String> failures = new ArrayList<>();
    private int checks;

    private PagesInChromium(Path directory, Browser browser) {
        this.directory = directory;
        this.browser = browser;
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        Path runs = directory.resolve("runs");
        for (RunVerdict verdict : List.of(RunVerdict.VALID, RunVerdict.UNKNOWN, RunVerdict.INVALID)) {
            CampaignFixture.write(runs.resolve("campaign-" + verdict), verdict.ordinal(), verdict);
        }
        for (int day = 0; day < 5; day++) {
            BenchFixture.write(runs.resolve("bench-" + day), day, 1 + day * 0.05, day);
        }
        Main.run(new String[] {"report", runs.toString()}, System.out, System.err);
        int exitCode;
        try (Browser browser = Browser.start(arguments[1], directory.resolve("profile"))) {
            exitCode = new PagesInChromium(directory, browser).run(runs);
        }
        System.exit(exitCode);
    }

    private int run(Path runs) throws IOException {
        for (int width : WIDTHS) {
            for (boolean isDark : new boolean[] {false, true}) {
                String variant = width + (isDark ? "-dark" : "-light");
                open(runs.resolve("campaign-INVALID/report.html"), "campaign-" + variant, width, isDark);
                campaign(variant);
                open(runs.resolve("bench-4/report.html"), "bench-" + variant, width, isDark);
                bench(variant);
                open(runs.resolve("index.html"), "index-" + variant, width, isDark);
                index(variant);
            }
        }
        failures.forEach(failure -> System.out.println("FAILED: " + failure));
        System.out.println("pages: " + (checks - failures.size()) + " checks passed, " + failures.size() + " failed");
        return failures.isEmpty() ? 0 : 1;
    }

    private void open(Path page, String name, int width, boolean isDark) throws IOException {
        browser.open(page, width, isDark);
        browser.screenshot(directory.resolve(name + ".png"));
        check(name + " fits its width", "document.documentElement.scrollWidth <= innerWidth");
        String background = browser.value("getComputedStyle(document.body).backgroundColor");
        check(isDark == background.startsWith("rgb(17"), name + " follows the theme", background);
    }

    private void campaign(String variant) throws IOException {
        check("six validators " + variant, "document.querySelectorAll('#verdicts tbody tr').length === 6");
        check("two charts " + variant, "document.querySelectorAll('#time canvas').length === 2");
        check(
                "charts are painted " + variant,
                "[...document.querySelectorAll('canvas')].every(canvas => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some(byte => byte !== 0))");
        check("a bar for each fault and target " + variant, "document.querySelectorAll('#faults .bar').length === 7");
        check("five leader bars " + variant, "document.querySelectorAll('#leaders .bar').length === 5");
        check("two unavailable windows " + variant, "document.querySelectorAll('#down .bar').length === 2");
        check(
                "lanes and charts share their frame " + variant,
                "Math.abs(document.querySelector('#faults clipPath rect').x.baseVal.value - charts[0].bbox.left / devicePixelRatio) < 1");
        check(
                "zooming moves the lanes too " + variant,
                "(charts[0].setScale('x', {min: 20, max: 25}), new Promise(done => setTimeout(() => done(document.querySelectorAll('#faults .bar').length === 3), 60)))");
        check(
                "the whole run comes back " + variant,
                "(document.getElementById('whole').click(), new Promise(done => setTimeout(() => done(document.querySelectorAll('#faults .bar').length === 7), 60)))");
        check(
                "evidence links to its operations " + variant,
                "(document.querySelector('button.at').click(), new Promise(done => setTimeout(() => done(document.querySelectorAll('#ops-rows tr').length > 20), 600)))");
        check("operations are drawn by client " + variant, "document.querySelectorAll('#ops-lanes .bar').length > 20");
        check(
                "the witness is decompressed " + variant,
                "document.querySelector('iframe.witness').srcdoc.includes('Witness')");
        check(
                "a log is text " + variant,
                "(document.querySelectorAll('button.member-log')[1].click(), new Promise(done => setTimeout(() => done(byId('log').textContent.includes('<script>alert')), 300)))");
        check(
                "the log can be filtered " + variant,
                "(byId('log-filter').value = 'became', byId('log-filter').dispatchEvent(new Event('input')), byId('log').textContent.split('\\n').length === 10)");
        check(
                "another operation's latency is drawn " + variant,
                "(byId('latency-tag').value = 'put', byId('latency-tag').dispatchEvent(new Event('change')), document.querySelectorAll('#time canvas').length === 2)");
        browser.screenshot(directory.resolve("used-campaign-" + variant + ".png"));
        checkRequests(variant);
    }

    private void bench(String variant) {
        check("curves and distribution " + variant, "document.querySelectorAll('canvas').length === 2");
        check("dots for every round " + variant, "document.querySelectorAll('.strips circle').length > 500");
        check(
                "another case's distribution " + variant,
                "(byId('distribution-case').selectedIndex = 2, byId('distribution-case').dispatchEvent(new Event('change')), document.querySelectorAll('#distribution canvas').length === 1)");
        checkRequests(variant);
    }

    private void index(String variant) {
        check("a row for each run " + variant, "document.querySelectorAll('#runs tbody tr').length === 8");
        check("a trend " + variant, "document.querySelectorAll('#trend canvas').length === 1");
        check(
                "runs can be filtered " + variant,
                "(byId('filter').value = 'invalid', byId('filter').dispatchEvent(new Event('input')), [...document.querySelectorAll('#runs tbody tr')].filter(row => !row.hidden).length === 1)");
        checkRequests(variant);
    }

    private void checkRequests(String variant) {
        check(browser.outsideRequests().isEmpty(), "no external request " + variant, browser.outsideRequests());
        check(browser.fileRequests().size() == 1, "no request for other files " + variant, browser.fileRequests());
        check(browser.errors().isEmpty(), "no script error " + variant, browser.errors());
    }

    private void check(String description, String expression) {
        String value;
        try {
            value = browser.value(expression);
        } catch (AssertionError e) {
            value = String.valueOf(e.getMessage());
        }
        check(value.equals("true"), description, value);
    }

    private void check(boolean isTrue, String description, Object actual) {
        checks++;
        if (!isTrue) {
            failures.add(description + ": " + actual);
        }
    }
}
