package dev.binnacle.translation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Transactions on a store at revision 4 with a=1 and b=2; the latest write has created b. */
class CallReaderTest {
    private static final String A = "{key: 'a' value: '1' create_revision: 2 mod_revision: 3 version: 2}";
    private static final String B = "{key: 'b' value: '2' create_revision: 4 mod_revision: 4 version: 1}";

    /** Each has a request, a response with {@code %s} for one part, and the right and a wrong text for that part. */
    static Stream<List<String>> transactions() {
        String read = "header {revision: 4} succeeded: true responses {response_range {%s}}";
        String all = "success {request_range {key: 'a' range_end: 'z' %s}}";
        return Stream.of(
                List.of("compare {key: 'a' version: 2}", "header {revision: %s} succeeded: true", "4", "3"),
                List.of(
                        "compare {key: 'a' range_end: 'z' version: 2}",
                        "header {revision: 4} succeeded: %s",
                        "false",
                        "true"),
                List.of(
                        "success {request_put {key: 'a'}} success {request_txn {compare {key: 'a' version: 2}}}",
                        "header {revision: 5} succeeded: true responses {response_put {}}"
                                + " responses {response_txn {succeeded: %s}}",
                        "true",
                        "false"),
                List.of(
                        "success {request_put {key: 'c'}}",
                        "header {revision: 5} succeeded: true responses {%s {}}",
                        "response_put",
                        "response_txn"),
                List.of(
                        "success {request_put {key: 'a' ignore_value: true}} success {request_range {key: 'a'}}",
                        "header {revision: 5} succeeded: true responses {response_put {}} responses {response_range {"
                                + " count: 1 kvs {key: 'a' value: '%s' create_revision: 2 mod_revision: 5"
                                + " version: 3}}}",
                        "1",
                        ""),
                List.of(all.formatted("revision: 3"), read, "count: 1 kvs " + A, "count: 2 kvs " + A + " kvs " + B),
                List.of(
                        all.formatted("serializable: true"),
                        read,
                        "count: 2 kvs " + A + " kvs " + B,
                        "count: 1 kvs " + A),
                List.of(
                        all.formatted("min_mod_revision: 4"),
                        read,
                        "count: 2 kvs " + B,
                        "count: 2 kvs " + A + " kvs " + B),
                List.of(
                        all.formatted("sort_target: VERSION sort_order: ASCEND limit: 1"),
                        read,
                        "count: 2 more: true kvs " + B,
                        "count: 2 more: true kvs " + A));
    }

    @ParameterizedTest
    @MethodSource("transactions")
    void every_kind_of_transaction_is_judged(List<String> parts) throws IOException {
        assertThat(check(parts.get(0), parts.get(1).formatted(parts.get(2)), false))
                .isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(parts.get(0), parts.get(1).formatted(parts.get(3)), false))
                .isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void in_etcd_a_transaction_without_steps_may_be_stale_but_not_wrong() throws IOException {
        assertThat(check("compare {key: 'b' version: 0}", "header {revision: 3} succeeded: true", true))
                .isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check("compare {key: 'b' version: 0}", "header {revision: 4} succeeded: true", true))
                .isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void a_written_request_is_read_as_it_was() {
        var selection = new EtcdRequest.Selection(EtcdRequest.Target.MOD, true, 1, 2, 3, 4);
        var txn = new EtcdRequest.Txn(
                List.of(new EtcdRequest.Compare("a", EtcdRequest.Target.LEASE, '<', 7, "", "z")),
                List.of(new EtcdRequest.Put("a", "", 7, true, true, false), new EtcdRequest.Delete("b", "c", true)),
                List.of(new EtcdRequest.Get("a", "z", 5, EtcdRequest.Content.KEYS_ONLY, selection)));

        assertThat(new CallReader(ProtoReader.UTF_8, false).request(ProtoWriter.UTF_8.txn(txn)))
                .contains(txn);
    }

    private static Verdict check(String request, String response, boolean isEtcd) throws IOException {
        HistoryBuilder history = new HistoryBuilder();
        history.add(
                0,
                1,
                2,
                shape(
                        EtcdRequest.single(new EtcdRequest.Put("b", "2", 0)),
                        new EtcdResponse(4, true, List.of(EtcdResponse.Result.NOTHING), "")));
        new CallReader(ProtoReader.UTF_8, isEtcd)
                .answered(TextFormat.parse(request, TxnRequest.class), TextFormat.parse(response, TxnResponse.class))
                .forEach(each -> history.add(1, 3, 4, shape(each.request(), each.response())));
        InitialState initial = new InitialState(3, List.of(new KeyValue("a", "1", 2, 3, 2, 0)), Set.of());
        return EtcdReport.of(history.build(HistorySource.of("call", "grpc").withInitial(initial)))
                .verdict();
    }

    private static Shape shape(EtcdRequest request, EtcdResponse response) {
        return new Shape("etcd", Nil.NIL, request, response, Outcome.OK);
    }
}
