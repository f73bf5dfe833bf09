package dev.binnacle.reports.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.reports.BenchFixture;
import dev.binnacle.reports.CampaignFixture;
import dev.binnacle.reports.json.JsonText;
import dev.binnacle.reports.json.MalformedFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDirectoryTest {
    @TempDir
    Path directory;

    private Path campaign = Path.of("");

    @BeforeEach
    void write() throws IOException {
        campaign = CampaignFixture.write(directory.resolve("campaign"), 7, RunVerdict.INVALID);
    }

    @Test
    void a_written_run_can_be_read() throws Exception {
        RunDirectory read = RunDirectory.read(campaign);

        assertThat(read.run().verdict()).isEqualTo(RunVerdict.INVALID);
        assertThat(JsonText.lines(read.run())).isEqualTo(Files.readString(campaign.resolve("run.json")));
        assertThat(read.faults()).isEqualTo(CampaignFixture.faults());
        assertThat(read.samples(TimelineSample.Throughput.class))
                .hasSize(CampaignFixture.SECONDS * CampaignFixture.WORKLOADS.size());
        assertThat(read.samples(TimelineSample.LeaderChange.class)).hasSize(5);
        assertThat(read.latencies()).as("of reads and of writes, each second").hasSize(2 * CampaignFixture.SECONDS);
        assertThat(read.logs()).hasSize(3);
        assertThat(read.witnesses()).hasSize(1);
    }

    @Test
    void histograms_keep_every_value() throws Exception {
        long operations = RunDirectory.read(campaign).latencies().stream()
                .mapToLong(latency -> latency.histogram().getTotalCount())
                .sum();

        assertThat(operations).isEqualTo(CampaignFixture.SECONDS * CampaignFixture.PER_SECOND);
    }

    @Test
    void operations_come_in_the_order_of_their_call() throws Exception {
        var operations = RunDirectory.read(campaign).operations();

        assertThat(operations).hasSize(CampaignFixture.SECONDS * CampaignFixture.PER_SECOND);
        assertThat(operations).extracting(DisplayOperation::callNs).isSorted();
        assertThat(operations.get(0).text()).contains("key=k", "node=n");
    }

    @Test
    void events_are_paired_by_client() throws Exception {
        Files.writeString(campaign.resolve("history.jsonl"), """
                {"format":"binnacle-history","version":1}
                {"client":1,"type":"invoke","f":"write","value":4,"time":10}
                {"client":2,"type":"invoke","f":"read","value":null,"time":11}
                {"client":1,"type":"ok","f":"write","value":4,"time":20}
                {"fault":"a note"}
                """);

        var operations = RunDirectory.read(campaign).operations();

        assertThat(operations)
                .containsExactly(
                        new DisplayOperation(1, "write", 10, 20, "ok", "value=4"),
                        new DisplayOperation(2, "read", 11, DisplayOperation.NO_RESPONSE, "info", "value=null"));
    }

    @Test
    void a_bench_is_read_with_its_cases_and_measurements() throws Exception {
        RunDirectory read = RunDirectory.read(BenchFixture.write(directory.resolve("bench"), 7, 1, 0));

        assertThat(read.run().isBench()).isTrue();
        assertThat(read.measurements())
                .hasSize(2 * 7 * read.run().activity().cases().size());
    }

    @Test
    void a_seed_may_be_negative() throws Exception {
        Path file = campaign.resolve("run.json");
        Files.writeString(file, Files.readString(file).replace("\"seed\": 7", "\"seed\": " + Long.MIN_VALUE));

        assertThat(RunDirectory.read(campaign).run().identity().seed()).isEqualTo(Long.MIN_VALUE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "run.json | \"load\":\"closed\" | \"load\":\"none\" | \"connections\" is unknown in the load none",
                "run.json | \"load\":\"open\" | \"load\":\"open\",\"streams\":1 | \"streams\" is unknown in the load open",
                "measurements.jsonl | \"p50Us\" | \"p51Us\" | measurements.jsonl:1: \"metrics\" has \"p51Us\"; expected one of [perSecond,",
            })
    void a_malformed_bench_is_named_with_its_reason(String file, String from, String to, String message)
            throws IOException {
        Path bench = BenchFixture.write(directory.resolve("bench"), 1, 1, 0);
        Files.writeString(
                bench.resolve(file), Files.readString(bench.resolve(file)).replace(from, to));

        assertThatThrownBy(() -> RunDirectory.read(bench))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining(message);
    }

    @Test
    void an_existing_run_is_not_overwritten() {
        assertThatThrownBy(() -> RunWriter.create(campaign))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("already contains a run: choose another directory");
    }

    @Test
    void a_directory_without_run_json_is_no_run() {
        assertThatThrownBy(() -> RunDirectory.read(directory))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining("is not a run directory: it has no run.json");
    }

    /** The columns: file, text to replace, replacement, expected part of the message. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "run.json | \"version\": 1 | \"version\": 2 | run.json:3: unsupported version 2; expected 1",
                "run.json | \"backend\": \"netns\", | `` | run.json:1: \"backend\" is missing",
                "run.json | \"backend\" | \"cases\": [], \"backend\" | \"cases\" is unknown in a campaign",
                "run.json | \"version\": 1 | \"wings\": 2, \"version\": 2 | run.json:3: unsupported version 2",
                "run.json | \"members\": | \"wings\": 2, \"members\": | run.json:12: \"wings\" is unknown; expected one of [command,",
                "run.json | \"n1\", | 1, | run.json:12: an element of \"members\" must be a string, not a whole number",
                "run.json | \"id\": | \"wings\": 2, \"id\": | run.json:5: \"wings\" is unknown; expected one of [",
                "run.json | \"INVALID\" | \"VALID\" | \"verdict\" is VALID, but the worst verdict of the validators is INVALID",
                "run.json | \"started\": \" | \"started\": \"on | expected a time such as 2026-11-25T03:15:00Z",
                "run.json | \"netns\" | \"clouds\" | \"backend\" is \"clouds\"; expected one of [testcontainers, netns",
                "run.json | \"durationMs\": 60000 | \"durationMs\": -1 | run.json:10: \"durationMs\" is -1; it must not",
                "run.json | \"durationMs\": 60000 | \"durationMs\": \"long\" | \"durationMs\" must be a whole number, not a string",
                "run.json | \"durationMs\": 60000 | \"durationMs\": 99999999999999999999 | does not fit 64 bits",
                "run.json | \"durationMs\": 60000 | \"durationMs\": null | run.json:10: \"durationMs\" must not be null",
                "run.json | \"kind\": \"campaign\" | \"kind\": \"picnic\" | \"kind\" is \"picnic\"; expected one of [campaign, bench]",
                "run.json | \"seed\": 7 | \"seed\": 7, \"seed\": 8 | run.json:7: Duplicate Object property \"seed\"",
                "run.json | \"seed\": 7 | \"seed\": 7.5 | \"seed\" must be a whole number, not a number",
                "run.json | witness-register.html | ../witness.html | it must be in the run directory",
                "faults.jsonl | \"n3\" | \"n9\" | faults.jsonl:3: run.json has no member \"n9\", only [n1, n2, n3]",
                "faults.jsonl | \"leader\" | \"cook\" | faults.jsonl:1: \"cook\" is an unknown role; expected one of [leader",
                "faults.jsonl | \"toNs\":12500000000, | `` | faults.jsonl:1: \"healed\" requires \"toNs\"",
                "faults.jsonl | \"fromNs\":8000000000 | \"fromNs\":13000000000 | faults.jsonl:1: the interval ends before it starts",
                "samples.jsonl | \"member\":\"n1\" | \"member\":\"m1\" | samples.jsonl:1: run.json has no member \"m1\"",
                "samples.jsonl | \"kind\":\"leader\" | \"kind\":\"cook\" | samples.jsonl:1: \"kind\" is \"cook\"; expected one of [throughput,",
                "samples.jsonl | \"member\": | \"wings\":2,\"member\": | samples.jsonl:1: \"wings\" is unknown",
                "faults.jsonl | \"isVerified\":true | \"isVerified\":1 | faults.jsonl:1: \"isVerified\" must be true or false",
                "samples.jsonl | \"workload\":\"lease\" | \"workload\":\"tax\" | samples.jsonl:10: run.json has no workload \"tax\"",
                "latency.hlog | Tag=put | Tag put | latency.hlog:4: expected Tag=NAME,start,length,max,histogram",
                "latency.hlog | ,HISTFAAA | ,HISTFBBB | latency.hlog:4: the histogram is malformed",
            })
    @Tag("full")
    void a_malformed_file_is_named_with_line_and_reason(String file, String from, String to, String message)
            throws IOException {
        Path malformed = campaign.resolve(file);
        String text = Files.readString(malformed);
        assertThat(text).contains(from);
        int first = text.indexOf(from);

        Files.writeString(malformed, text.substring(0, first) + to + text.substring(first + from.length()));

        assertThatThrownBy(() -> RunDirectory.read(campaign))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageStartingWith(campaign.resolve(file).toString())
                .hasMessageContaining(message);
    }
}
