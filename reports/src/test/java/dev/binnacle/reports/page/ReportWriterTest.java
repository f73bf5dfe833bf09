package dev.binnacle.reports.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.BenchFixture;
import dev.binnacle.reports.CampaignFixture;
import dev.binnacle.reports.run.DisplayOperation;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

class ReportWriterTest {
    @TempDir
    Path directory;

    @Test
    void a_page_names_every_validator_and_shows_the_evidence() throws Exception {
        String page = Files.readString(report(campaign(RunVerdict.INVALID)));

        assertThat(page)
                .contains("<title>INVALID · smoke campaign, 7</title>", "✗ INVALID")
                .contains(">linearizability<", "A read of key k3 returned a stale value.", "data-at=\"19.2\"")
                .contains("./binnacle campaign --backend netns --seed 7 --time 60s")
                .contains("skipped: the kernel has no sch_netem", "planned, but not injected");
    }

    @Test
    void a_violation_that_is_summary_and_evidence_is_shown_once_with_its_time() throws Exception {
        RunSummary run = RunDirectory.read(campaign(RunVerdict.VALID)).run();
        ValidatorResult violation = ValidatorResult.of("watch", RunVerdict.INVALID, "An event is lost.", 1)
                .withEvidence(List.of(new ValidatorResult.Evidence("An event is lost.", 1_500_000_000L, null)));

        String section = CommonSections.verdicts(
                new RunSummary(run.identity(), run.environment(), run.timing(), List.of(violation), run.activity()));

        assertThat(section).containsOnlyOnce("An event is lost.").contains("at 1.5");
        assertThat(violation.details()).isEmpty();
    }

    @Test
    void a_page_loads_no_other_resource() throws Exception {
        for (Path page : List.of(report(campaign(RunVerdict.INVALID)), report(bench()))) {
            assertThat(Files.readString(page))
                    .contains("Content-Security-Policy\" content=\"default-src 'none'")
                    .doesNotContainPattern("(src|href)=\"?(https?:)?//")
                    .doesNotContainPattern("url\\((?!data:|#)")
                    .doesNotContain("@import");
        }
    }

    @Test
    void text_of_a_run_is_escaped() throws Exception {
        Path run = campaign(RunVerdict.VALID);
        Path json = run.resolve("run.json");
        Files.writeString(
                json, Files.readString(json).replace("Values are unique", "</script><script>alert(1)</script>"));

        assertThat(Files.readString(report(run)))
                .contains("&lt;/script&gt;&lt;script&gt;alert(1)")
                .doesNotContain("<script>alert");
    }

    @Test
    void a_minute_of_operations_fits_into_a_small_page() throws Exception {
        assertThat(Files.size(report(campaign(RunVerdict.VALID)))).isLessThan(1_000_000);
    }

    @Test
    void the_same_run_makes_the_same_page() throws Exception {
        Path run = campaign(RunVerdict.UNKNOWN);
        byte[] first = Files.readAllBytes(report(run));

        assertThat(Files.readAllBytes(report(run))).isEqualTo(first);
    }

    @Test
    void a_bench_page_has_medians_ratios_and_curves() throws Exception {
        String page = Files.readString(report(bench()));

        assertThat(page)
                .contains(
                        "Latency against offered load",
                        "id=\"curve-put\"",
                        "<td class=\"name\" data-label=\"\">put-100x10</td>")
                .contains(
                        "cost ratio to etcd",
                        "CPU per request",
                        "failover",
                        "\"offered\":[500,1000,2000,4000,8000,12000]");
    }

    @Test
    void junit_xml_maps_verdicts_to_failures_errors_and_skips() throws Exception {
        Path run = campaign(RunVerdict.INVALID);
        report(run);

        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(Files.readAllBytes(run.resolve("junit.xml"))))
                .getDocumentElement();

        assertThat(suite.getAttribute("tests")).isEqualTo("6");
        assertThat(suite.getAttribute("failures")).isEqualTo("1");
        assertThat(suite.getAttribute("skipped")).isEqualTo("1");
        assertThat(suite.getElementsByTagName("failure").item(0).getTextContent())
                .contains("A read of key k3 returned a stale value.", "range k3 returned v1 at 19.2 s");
    }

    @Test
    void the_summary_counts_coverage_and_medians() throws Exception {
        Path campaign = campaign(RunVerdict.VALID);
        Path bench = bench();
        report(campaign);
        report(bench);

        assertThat(Files.readString(campaign.resolve("report.json")))
                .contains("\"format\": \"binnacle-report\"", "\"verdict\": \"VALID\"", "\"unavailableS\": [1.4,1.1]")
                .containsPattern("\"fault\":\"bit-flip\"|\"missing\":1");
        assertThat(Files.readString(bench.resolve("report.json"))).contains("\"medians\": [", "\"cpuUsPerRequest\":");
    }

    @Test
    void of_very_many_operations_those_near_an_event_are_kept() throws Exception {
        RunDirectory run = RunDirectory.read(campaign(RunVerdict.VALID));
        List<DisplayOperation> all = LongStream.range(0, 600)
                .mapToObj(tenth ->
                        new DisplayOperation(1, "put", tenth * 100_000_000L, DisplayOperation.NO_RESPONSE, "info", ""))
                .toList();

        DisplayedOperations displayed = DisplayedOperations.of(run, all, 500);

        assertThat(displayed.operations()).hasSizeLessThan(500).contains(all.get(80), all.get(100));
        assertThat(displayed.operations()).as("no event at 15 s").doesNotContain(all.get(150));
        assertThat(displayed.note()).startsWith("of 600 operations");
    }

    private Path campaign(RunVerdict verdict) throws Exception {
        return CampaignFixture.write(directory.resolve("campaign-" + verdict), 7, verdict);
    }

    private Path bench() throws Exception {
        return BenchFixture.write(directory.resolve("bench"), 7, 1, 0);
    }

    private static Path report(Path run) throws Exception {
        Path page = run.resolve(ReportWriter.PAGE);
        ReportWriter.write(RunDirectory.read(run), page);
        return page;
    }

    @Test
    void compressed_text_can_be_decompressed() throws Exception {
        String text = "k\u00e4se\n".repeat(1000);
        byte[] gzip = Base64.getDecoder().decode(CompressedText.compress(text));

        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(text);
        }
        assertThat(gzip.length).isLessThan(500);
    }
}
