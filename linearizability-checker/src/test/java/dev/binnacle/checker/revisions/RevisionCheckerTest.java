package dev.binnacle.checker.revisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdJsonLines;
import dev.binnacle.checker.etcd.RobustnessDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The violations of etcd histories are found and named. */
class RevisionCheckerTest {
    private static final String HEADER = "{\"format\":\"binnacle-history\",\"version\":1,\"model\":\"etcd\"}\n";
    private static final String PUT_A =
            "{\"client\":1,\"call\":1,\"return\":2,\"outcome\":\"ok\",\"f\":\"put\",\"key\":\"a\","
                    + "\"value\":\"1\",\"revision\":2}\n";
    private static final String PUT_B =
            "{\"client\":1,\"call\":3,\"return\":4,\"outcome\":\"ok\",\"f\":\"put\",\"key\":\"a\","
                    + "\"value\":\"2\",\"revision\":3}\n";
    private static final String KV_1 = "{\"key\":\"a\",\"value\":\"1\",\"create\":2,\"mod\":2,\"version\":1}";
    private static final String KV_2 = "{\"key\":\"a\",\"value\":\"2\",\"create\":2,\"mod\":3,\"version\":2}";

    @TempDir
    Path directory;

    private EtcdFinding check(String... lines) throws Exception {
        Path file = directory.resolve("history.jsonl");
        Files.writeString(file, HEADER + String.join("", lines));
        return RevisionChecker.check(EtcdJsonLines.read(file)).finding();
    }

    private static String request(int call, String rest) {
        return "{\"client\":9,\"call\":" + call + ",\"return\":" + (call + 1) + ",\"outcome\":\"ok\"," + rest + "}\n";
    }

    private static String watch(String responses) {
        return request(1, "\"f\":\"watch\",\"key\":\"a\",\"at\":1,\"prevKv\":true,\"responses\":[" + responses + "]");
    }

    private static String event(String kv, String more) {
        return "{\"revision\":3,\"events\":[{\"type\":\"put\",\"kv\":" + kv + more + "}]}";
    }

    @Test
    void a_plain_history_passes() throws Exception {
        String read = request(5, "\"f\":\"range\",\"key\":\"a\",\"revision\":3,\"count\":1,\"kvs\":[" + KV_2 + "]");

        assertThat(check(PUT_A, PUT_B, read).verdict()).isEqualTo(Verdict.LINEARIZABLE);
    }

    /** The response to an unconditional put has little information, but all of it is checked. */
    @ParameterizedTest
    @CsvSource({
        "success, true, '{\"f\":\"put\",\"deleted\":1}'",
        "success, true, ''",
        "failure, false, '{\"f\":\"put\"}'"
    })
    void a_put_without_conditions_does_its_one_step_and_nothing_else(String branch, boolean succeeded, String results)
            throws Exception {
        String txn = request(
                1,
                "\"f\":\"txn\",\"" + branch + "\":[{\"f\":\"put\",\"key\":\"a\",\"value\":\"1\"}],\"succeeded\":"
                        + succeeded + ",\"results\":[" + results + "],\"revision\":2");

        assertThat(check(txn).name()).isEqualTo("WRONG_ANSWER");
    }

    @Test
    void a_read_from_an_old_revision_is_stale() throws Exception {
        String read = request(5, "\"f\":\"range\",\"key\":\"a\",\"revision\":2,\"count\":1,\"kvs\":[" + KV_1 + "]");

        assertThat(check(PUT_A, PUT_B, read).name()).isEqualTo("STALE_READ");
    }

    @Test
    void a_revision_that_does_not_exist_yet_cannot_be_read() throws Exception {
        String read =
                request(5, "\"f\":\"range\",\"key\":\"a\",\"at\":9,\"revision\":3,\"count\":1,\"kvs\":[" + KV_2 + "]");

        assertThat(check(PUT_A, PUT_B, read).name()).isEqualTo("READ_OF_FUTURE");
    }

    /** A lagging member may reject a revision that it does not have yet, but only for a serializable read. */
    @ParameterizedTest
    @CsvSource({"3, '', VIOLATION", "3, '\"serializable\":true,', LINEARIZABLE", "4, '', LINEARIZABLE"})
    void a_revision_that_was_shown_is_not_of_the_future(int at, String more, Verdict verdict) throws Exception {
        String read = request(5, more + "\"f\":\"range\",\"key\":\"a\",\"at\":" + at + ",\"error\":\"future\"");

        assertThat(check(PUT_A, PUT_B, read).verdict()).isEqualTo(verdict);
    }

    /** The replay cannot check a response without a revision, so it must not count as correct. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"f\":\"range\",\"key\":\"a\",\"serializable\":true,\"count\":0",
                "\"f\":\"put\",\"key\":\"a\",\"value\":\"3\"",
                "\"f\":\"revoke\",\"lease\":1"
            })
    void a_response_without_a_revision_is_undecided(String request) throws Exception {
        EtcdFinding finding = check(PUT_A, PUT_B, request(5, request));

        assertThat(finding.verdict()).isEqualTo(Verdict.UNDECIDED);
        assertThat(finding.sentences().get(0)).contains("has no revision");
    }

    @Test
    void a_serializable_read_may_be_old_but_not_wrong() throws Exception {
        String old = "\"f\":\"range\",\"serializable\":true,\"key\":\"a\",\"revision\":2,\"count\":1,\"kvs\":[";

        assertThat(check(PUT_A, PUT_B, request(5, old + KV_1 + "]")).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(PUT_A, PUT_B, request(5, old + KV_2 + "]")).verdict()).isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void a_read_of_the_past_is_answered_from_the_past() throws Exception {
        String past = "\"f\":\"range\",\"key\":\"a\",\"at\":2,\"revision\":3,\"count\":1,\"kvs\":[";

        assertThat(check(PUT_A, PUT_B, request(5, past + KV_1 + "]")).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(PUT_A, PUT_B, request(5, past + KV_2 + "]")).verdict()).isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void two_writers_of_one_revision_are_found() throws Exception {
        assertThat(check(PUT_A, PUT_B.replace("\"revision\":3", "\"revision\":2"))
                        .name())
                .isEqualTo("DUPLICATE_REVISION");
    }

    @Test
    void a_revision_without_a_possible_writer_is_a_phantom_write() throws Exception {
        assertThat(check(PUT_A, PUT_B.replace("\"revision\":3", "\"revision\":4"))
                        .name())
                .isEqualTo("PHANTOM_WRITE");
    }

    @Test
    void a_write_without_a_response_fills_the_gap() throws Exception {
        String lost = "{\"client\":2,\"call\":1,\"outcome\":\"info\",\"f\":\"put\",\"key\":\"b\",\"value\":\"9\"}\n";

        assertThat(check(PUT_A, PUT_B.replace("\"revision\":3", "\"revision\":4"), lost)
                        .verdict())
                .isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void a_compare_that_should_have_failed_is_found() throws Exception {
        String txn = "\"f\":\"txn\",\"compare\":[{\"key\":\"a\",\"target\":\"mod\",\"op\":\"=\",\"value\":2}],"
                + "\"success\":[{\"f\":\"put\",\"key\":\"a\",\"value\":\"3\"}],\"succeeded\":true,"
                + "\"results\":[{}],\"revision\":4";

        assertThat(check(PUT_A, PUT_B, request(5, txn)).name()).isEqualTo("WRONG_ANSWER");
    }

    @Test
    void a_put_under_a_revoked_lease_is_found() throws Exception {
        String grant = "{\"client\":3,\"call\":1,\"return\":2,\"outcome\":\"ok\",\"f\":\"grant\",\"lease\":7,"
                + "\"revision\":1}\n";
        String revoke = "{\"client\":3,\"call\":3,\"return\":4,\"outcome\":\"ok\",\"f\":\"revoke\",\"lease\":7,"
                + "\"revision\":1}\n";
        String put = request(5, "\"f\":\"put\",\"key\":\"a\",\"value\":\"1\",\"lease\":7,\"revision\":2");

        assertThat(check(grant, revoke, put).name()).isEqualTo("LEASE_AFTER_REVOKE");
    }

    @Test
    void a_read_below_a_compaction_is_found() throws Exception {
        String compact = request(5, "\"f\":\"compact\",\"at\":3,\"revision\":3");
        String read =
                request(7, "\"f\":\"range\",\"key\":\"a\",\"at\":2,\"revision\":3,\"count\":1,\"kvs\":[" + KV_1 + "]");

        assertThat(check(PUT_A, PUT_B, compact, read).name()).isEqualTo("READ_OF_COMPACTED");
    }

    @Test
    void a_slow_compaction_that_a_later_one_overtakes_is_decided_beside_many_concurrent_grants() throws Exception {
        String line = "{\"client\":%d,\"call\":%d,\"return\":%d,\"outcome\":\"ok\",\"revision\":3,%s}\n";
        StringBuilder lines = new StringBuilder()
                .append(line.formatted(2, 5, 100, "\"f\":\"compact\",\"at\":2"))
                .append(line.formatted(3, 6, 7, "\"f\":\"compact\",\"at\":3"));
        for (int lease = 1; lease <= 30; lease++) {
            lines.append(line.formatted(10 + lease, 10, 20 + lease, "\"f\":\"grant\",\"lease\":" + lease));
        }

        assertThat(check(PUT_A, PUT_B, lines.toString()).verdict()).isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void a_correct_watch_passes() throws Exception {
        String watch = watch(event(KV_1, ",\"create\":true") + "," + event(KV_2, ",\"create\":false,\"prev\":" + KV_1)
                + ",{\"revision\":3,\"progress\":true}");

        assertThat(check(PUT_A, PUT_B, watch).verdict()).isEqualTo(Verdict.LINEARIZABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "ORDERED, 1 2 1",
        "UNIQUE, 1 1",
        "RESUMABLE, 2",
        "RELIABLE, 1 p",
        "BOOKMARKABLE, 1 2 q",
        "IS_CREATE, c",
        "PREV_KV, 1 v"
    })
    void a_broken_watch_guarantee_is_named(String guarantee, String responseCodes) throws Exception {
        StringBuilder responses = new StringBuilder();
        for (String code : responseCodes.split(" ", -1)) {
            responses
                    .append(responses.length() == 0 ? "" : ",")
                    .append(
                            switch (code) {
                                case "1" -> event(KV_1, "");
                                case "2" -> event(KV_2, "");
                                case "q" -> "{\"revision\":2,\"progress\":true}";
                                case "c" -> event(KV_1, ",\"create\":false");
                                case "v" -> event(KV_2, ",\"prev\":" + KV_1.replace("\"1\"", "\"7\""));
                                default -> "{\"revision\":3,\"progress\":true}";
                            });
        }

        String name = check(PUT_A, PUT_B, watch(responses.toString())).name();

        assertThat(name).isIn("WATCH_" + guarantee, guarantee.equals("UNIQUE") ? "WATCH_ATOMIC" : "WATCH_" + guarantee);
    }

    @Test
    void a_filter_that_lets_other_keys_through_is_named() throws Exception {
        String watch = request(1, "\"f\":\"watch\",\"key\":\"z\",\"at\":1,\"responses\":[" + event(KV_1, "") + "]");

        assertThat(check(PUT_A, PUT_B, watch).name()).isEqualTo("WATCH_FILTER");
    }

    @Test
    void a_robustness_directory_is_read() throws Exception {
        Path client = Files.createDirectories(directory.resolve("client-1"));
        Files.writeString(
                client.resolve("operations.json"), robustness("put-operation", 2, 1) + robustness("read", 2, 20));
        Files.writeString(
                client.resolve("watch.json"),
                "{\"Request\":{\"Key\":\"k\",\"Revision\":1,\"WithPrefix\":true},"
                        + "\"Responses\":[{\"Events\":[{\"Type\":\"put-operation\","
                        + "\"Key\":\"key1\",\"Value\":{\"Value\":\"v\"},\"Revision\":2,"
                        + "\"IsCreate\":true}],\"Revision\":2,\"Time\":11}]}");

        assertThat(RevisionChecker.check(RobustnessDirectory.read(directory))
                        .finding()
                        .verdict())
                .isEqualTo(Verdict.LINEARIZABLE);
    }

    private static String robustness(String kind, int revision, int call) throws IOException {
        boolean isRead = kind.equals("read");
        String input = isRead
                ? "\"Type\":\"range\",\"Range\":{\"Start\":\"key1\",\"End\":\"\",\"Limit\":0,\"Revision\":0}"
                : "\"Type\":\"txn\",\"Txn\":{\"Conditions\":null,\"OperationsOnSuccess\":[{\"Type\":\"" + kind
                        + "\",\"Put\":{\"Key\":\"key1\",\"Value\":{\"Value\":\"v\",\"Hash\":0},"
                        + "\"LeaseID\":0}}],\"OperationsOnFailure\":null}";
        String output = isRead
                ? "\"Range\":{\"KVs\":[{\"Key\":\"key1\",\"Value\":{\"Value\":\"v\"},\"ModRevision\":2,"
                        + "\"Version\":1}],\"Count\":1}"
                : "\"Txn\":{\"Failure\":false,\"Results\":[{\"KVs\":null,\"Count\":0,\"Deleted\":0}]}";
        return "{\n \"ClientId\": 1,\n \"Input\": {" + input + "},\n \"Call\": " + call + ",\n \"Output\": {" + output
                + ",\"Revision\":" + revision + ",\"Error\":\"\"},\n \"Return\": " + (call + 5) + "\n}\n";
    }

    @ParameterizedTest
    @CsvSource({"3, 5, ''", "2, 5, WATCH_PREV_KV", "3, 9, WATCH_PREV_KV"})
    void only_an_earlier_compaction_of_the_previous_value_lets_an_event_lack_it(int at, int call, String name)
            throws Exception {
        String compaction = request(call, "\"f\":\"compact\",\"revision\":3,\"at\":" + at);
        String watch = request(
                7, "\"f\":\"watch\",\"key\":\"a\",\"at\":3,\"prevKv\":true,\"responses\":[" + event(KV_2, "") + "]");

        assertThat(check(PUT_A, PUT_B, compaction, watch).name()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"f\":\"put\"", "\"f\":\"delete\",\"deleted\":1"})
    void a_write_must_return_the_previous_key_if_it_was_requested(String write) throws Exception {
        String fields = write + ",\"key\":\"a\",\"revision\":3";

        assertThat(check(PUT_A, request(3, fields)).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(PUT_A, request(3, fields + ",\"prevKv\":true")).name()).isEqualTo("WRONG_ANSWER");
    }

    @ParameterizedTest
    @CsvSource({"1000000000, 1, ''", "1000000000, 2, WRONG_READ", "999999999, 1, REVISION_BACKWARDS"})
    void a_history_may_start_from_the_state_in_its_header(long revision, int value, String name) throws Exception {
        Path file = Files.writeString(
                directory.resolve("history.jsonl"),
                HEADER.replace("}", ",\"initial\":{\"revision\":1000000000,\"kvs\":[" + KV_1 + "]}}")
                        + request(1, "\"f\":\"range\",\"key\":\"a\",\"at\":5,\"error\":\"compacted\"")
                        + request(
                                3,
                                "\"f\":\"range\",\"key\":\"a\",\"revision\":" + revision + ",\"kvs\":["
                                        + (value == 1 ? KV_1 : KV_2) + "]"));

        EtcdFinding finding = RevisionChecker.check(EtcdJsonLines.read(file)).finding();

        assertThat(finding.name()).isEqualTo(name);
        assertThat(finding.verdict()).isNotEqualTo(Verdict.UNDECIDED);
    }

    @Test
    void a_report_is_undecided_without_anything_to_judge_or_without_time() throws Exception {
        Path refused = Files.writeString(
                directory.resolve("refused"),
                HEADER + request(1, "\"f\":\"put\",\"key\":\"a\",\"error\":\"no space\""));
        Path reads = Files.writeString(
                directory.resolve("reads"),
                HEADER
                        + request(1, "\"f\":\"range\",\"key\":\"a\",\"revision\":1")
                                .repeat(300));

        assertThat(EtcdReport.of(EtcdJsonLines.read(refused)).text()).contains("UNDECIDED", "nothing can be judged");
        assertThat(EtcdReport.of(EtcdJsonLines.read(reads), Duration.ZERO).text())
                .contains("UNDECIDED", "out of time");
        assertThat(EtcdReport.of(EtcdJsonLines.read(reads)).judgedCount()).isEqualTo(300);
    }
}
