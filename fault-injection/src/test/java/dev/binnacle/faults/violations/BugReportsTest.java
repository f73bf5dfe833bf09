package dev.binnacle.faults.violations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.checks.HistoryCheck;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.ValidatorResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sentences and pages that a campaign makes of the violations in a history. Times are in seconds. */
class BugReportsTest {
    private final List<String> lines =
            new ArrayList<>(List.of("{'format':'binnacle-history','version':1,'model':'etcd'}"));
    private final List<FaultRecord> faults = new ArrayList<>();

    @TempDir
    private Path directory;

    private void add(double fromSeconds, double toSeconds, String fields) {
        lines.add("{'client':" + lines.size() + ",'member':'n1','call':" + Math.round(fromSeconds * 1e9) + ",'return':"
                + Math.round(toSeconds * 1e9) + ",'outcome':'ok'," + fields + "}");
    }

    private void put(double seconds, String key, long revision) {
        add(seconds, seconds + 0.01, "'f':'put','key':'" + key + "','value':'v','revision':" + revision);
    }

    private void read(double seconds, String key, long revision, String fields) {
        add(seconds, seconds + 0.01, "'f':'range','key':'" + key + "','revision':" + revision + "," + fields);
    }

    private static String kvs(String key, long mod, long version) {
        return "'kvs':[{'key':'" + key + "','value':'v','mod':" + mod + ",'version':" + version + "}]";
    }

    private void fault(String name, double fromSeconds, double toSeconds) {
        faults.add(new FaultRecord(
                new ScheduledFault(0, List.of(name, "one"), 1),
                new FaultRecord.AffectedTargets(name, List.of("n1"), List.of("leader")),
                Math.round(fromSeconds * 1e9),
                Math.round(toSeconds * 1e9),
                "",
                new FaultRecord.Verifications(null, null)));
    }

    private List<ValidatorResult> check() throws Exception {
        Files.write(
                directory.resolve("history.jsonl"),
                lines.stream().map(line -> line.replace('\'', '"')).toList());
        return HistoryCheck.read(directory).check(faults, true);
    }

    private List<String> sentences() throws Exception {
        return check().stream()
                .flatMap(result -> result.evidence().stream())
                .map(ValidatorResult.Evidence::text)
                .toList();
    }

    private void loseThreeWrites() {
        fault("pause", 2, 3);
        put(1, "kept", 2);
        put(12.0, "lost1", 3);
        put(12.1, "lost2", 4);
        put(12.2, "lost3", 5);
        fault("kill", 12.4, 13);
        put(14, "next", 3);
        put(15, "unrelated", 4);
    }

    @Test
    void lost_writes_are_counted_and_the_kill_is_named() throws Exception {
        loseThreeWrites();

        assertThat(check().get(1).summary())
                .isEqualTo("Three confirmed writes were gone after the kill of n1 at 12.4 s.");
    }

    @Test
    void the_page_has_only_the_operations_that_matter_with_the_fault_among_them() throws Exception {
        loseThreeWrites();

        check();

        assertThat(Files.readString(directory.resolve("witness-1-lost-writes.html")))
                .containsSubsequence("client 2 on n1", "put lost1", "put lost2", "put lost3", "kill n1", "put next")
                .doesNotContain("kept", "unrelated", "pause");
    }

    @Test
    void a_write_that_a_later_read_shows_is_not_called_gone() throws Exception {
        put(1, "a", 2);
        put(2, "b", 2);
        read(3, "a", 2, kvs("a", 2, 1));

        assertThat(check().get(1).summary()).startsWith("Two confirmed writes got the same revision at 2.0 s");
    }

    @Test
    void a_wrong_field_is_named_with_the_line_that_accepts_it() throws Exception {
        put(1, "a\\u0000", 2);
        read(2, "a\\u0000", 2, kvs("a\\u0000", 2, 1) + ",'count':7");

        assertThat(sentences())
                .startsWith(
                        "A read returned a wrong 'count' at 2.0 s, with no fault at that time.",
                        "The field count is 7, but must be 1.",
                        "If the store is meant to differ from etcd here, add the line 'accept count' to its store file.")
                .noneMatch(sentence -> sentence.contains("\0"));
    }

    @Test
    void each_kind_is_reported_once_however_often_another_occurs() throws Exception {
        put(1, "a", 2);
        for (int second = 2; second < 60; second++) {
            read(second, "a", 2, kvs("a", 2, 1) + ",'count':7");
        }
        read(60, "a", 2, kvs("a", 2, 9));
        read(61, "a", 1, "'count':0");
        add(0, 62, "'f':'watch','key':'a','at':1,'responses':[{'revision':2,'progress':true}]");
        put(63, "lost", 3);
        fault("power-cut", 64, 65);
        put(66, "next", 3);

        assertThat(sentences())
                .filteredOn(sentence -> sentence.matches("(A|One) .*"))
                .map(sentence -> sentence.replaceAll(" at \\d.*", ""))
                .containsExactlyInAnyOrder(
                        "One confirmed write was gone after the power cut of n1",
                        "A read returned outdated data",
                        "A read returned a wrong 'count'",
                        "A read returned a wrong 'kvs.version'",
                        "A watch missed an event");
    }

    @Test
    void keys_stay_text_in_a_page() throws Exception {
        put(1, "<script>", 2);
        read(2, "<script>", 1, "'count':0");

        check();

        assertThat(Files.readString(directory.resolve("witness-1-stale-read.html")))
                .contains("&lt;script&gt;")
                .doesNotContain("<script>");
    }

    @Test
    void a_lost_deletion_is_one_violation_and_not_many() throws Exception {
        put(1, "a", 2);
        add(2, 2.1, "'f':'delete','key':'a','revision':3,'deleted':1");
        fault("power-cut", 3, 4);
        put(5, "b", 3);
        read(6, "a", 3, kvs("a", 2, 1));
        read(7, "b", 3, kvs("b", 3, 1));

        assertThat(sentences())
                .filteredOn(sentence -> sentence.contains("power cut"))
                .containsExactly("One confirmed write was gone after the power cut of n1 at 3.0 s.");
    }
}
