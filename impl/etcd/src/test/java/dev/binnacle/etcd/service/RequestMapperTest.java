package dev.binnacle.etcd.service;

import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.command.RequestValidator;
import dev.binnacle.store.command.TxnOp;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestMapperTest {
    private static final String EMPTY_KEY = "etcdserver: key is not provided";
    private static final String TOO_MANY_OPS = "etcdserver: too many operations in txn request";
    private static final RequestOp READ =
            RequestOp.newBuilder().setRequestRange(rangeRequest("k")).build();

    private final RequestMapper mapper = new RequestMapper(new RequestValidator(3));

    private static RangeRequest.Builder range() {
        return rangeRequest("k").toBuilder();
    }

    private static void assertRefused(ThrowingCallable mapping, String text) {
        assertThatThrownBy(mapping).isInstanceOf(InvalidRequestException.class).hasMessage(text);
    }

    private String mapped(Compare.Builder compare) throws InvalidRequestException {
        TxnRequest txn =
                TxnRequest.newBuilder().addCompare(compare.setKey(utf8("k"))).build();
        var result = mapper.txn(txn).compares().get(0);
        assertThat(result.keys().key()).isEqualTo("k".getBytes(UTF_8));
        return result.target() + " " + result.relation() + " " + result.number() + new String(result.value(), UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, KEY, false",
        "1, 0, KEY, false",
        "2, 0, KEY, true",
        "0, 1, VERSION, false",
        "1, 2, CREATE, false",
        "2, 3, MOD, true",
        "2, 4, VALUE, true"
    })
    void a_sort_is_ascending_unless_it_is_descending(int order, int target, Sort.Target expected, boolean isDescending)
            throws InvalidRequestException {
        RangeRequest request =
                range().setSortOrderValue(order).setSortTargetValue(target).build();

        assertThat(mapper.range(request).sort()).isEqualTo(new Sort(expected, isDescending));
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "3, 0", "0, -1", "0, 5"})
    void an_unknown_sort_is_refused(int order, int target) {
        RangeRequest request =
                range().setSortOrderValue(order).setSortTargetValue(target).build();

        assertRefused(() -> mapper.range(request), "etcdserver: invalid sort option");
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, 0", "1, 0, 0, 0", "0, 2, 0, 0", "0, 0, 3, 0", "0, 0, 0, 4"})
    void each_bound_on_revisions_counts_by_itself(long modMin, long modMax, long createMin, long createMax)
            throws InvalidRequestException {
        RangeRequest request = range().setMinModRevision(modMin)
                .setMaxModRevision(modMax)
                .setMinCreateRevision(createMin)
                .setMaxCreateRevision(createMax)
                .build();

        assertThat(mapper.range(request).bounds())
                .isEqualTo(new RangeQuery.RevisionBounds(modMin, modMax, createMin, createMax));
    }

    @ParameterizedTest
    @CsvSource({"false, false, FULL", "false, true, KEYS_ONLY", "true, false, COUNT_ONLY", "true, true, COUNT_ONLY"})
    void a_count_goes_before_keys(boolean isCountOnly, boolean isKeysOnly, RangeQuery.Projection expected)
            throws InvalidRequestException {
        RangeRequest request =
                range().setCountOnly(isCountOnly).setKeysOnly(isKeysOnly).build();

        assertThat(mapper.range(request).projection()).isEqualTo(expected);
    }

    @Test
    void every_request_needs_a_key() {
        assertRefused(() -> mapper.range(RangeRequest.getDefaultInstance()), EMPTY_KEY);
        assertRefused(() -> mapper.put(PutRequest.getDefaultInstance()), EMPTY_KEY);
        assertRefused(() -> mapper.deleteRange(DeleteRangeRequest.getDefaultInstance()), EMPTY_KEY);
        assertRefused(
                () -> mapper.txn(TxnRequest.newBuilder()
                        .addCompare(Compare.getDefaultInstance())
                        .build()),
                EMPTY_KEY);
    }

    @Test
    @SuppressWarnings("AvoidValueSetter") // the numbers are those that etcd's clients send
    void a_compare_takes_the_field_of_its_target() throws InvalidRequestException {
        assertThat(mapped(Compare.newBuilder().setVersion(1))).isEqualTo("VERSION EQUAL 1");
        assertThat(mapped(
                        Compare.newBuilder().setTargetValue(1).setResultValue(1).setCreateRevision(2)))
                .isEqualTo("CREATE GREATER 2");
        assertThat(mapped(
                        Compare.newBuilder().setTargetValue(2).setResultValue(2).setModRevision(3)))
                .isEqualTo("MOD LESS 3");
        assertThat(mapped(
                        Compare.newBuilder().setTargetValue(3).setResultValue(3).setValue(utf8("v"))))
                .isEqualTo("VALUE NOT_EQUAL 0v");
        assertThat(mapped(Compare.newBuilder().setTargetValue(4).setLease(4))).isEqualTo("LEASE EQUAL 4");
        assertThat(mapped(Compare.newBuilder().setTargetValue(4).setVersion(4))).isEqualTo("LEASE EQUAL 0");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 9, VERSION GREATER -1",
        "3, 9, VERSION GREATER 0",
        "9, 0, VERSION GREATER -1",
        "9, 1, VERSION LESS -1"
    })
    void an_unknown_compare_becomes_one_with_etcds_outcome(int target, int relation, String expected)
            throws InvalidRequestException {
        assertThat(mapped(Compare.newBuilder().setTargetValue(target).setResultValue(relation)))
                .isEqualTo(expected);
    }

    private static TxnRequest nested(boolean isInSuccess, RequestOp... inner) {
        RequestOp op = RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(List.of(inner)))
                .build();
        return (isInSuccess
                        ? TxnRequest.newBuilder().addSuccess(op)
                        : TxnRequest.newBuilder().addFailure(op))
                .build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_nested_transaction_has_what_remains_of_the_limit_which_is_checked_before_its_operations(boolean isInSuccess)
            throws InvalidRequestException {
        RequestOp unset = RequestOp.getDefaultInstance();

        TxnOp.Txn txn = mapper.txn(nested(isInSuccess, READ, READ));

        assertThat(isInSuccess ? txn.success() : txn.failure()).singleElement().isInstanceOf(TxnOp.Txn.class);
        assertRefused(() -> mapper.txn(nested(isInSuccess, READ, unset)), "etcdserver: key not found");
        assertRefused(() -> mapper.txn(nested(isInSuccess, READ, READ, unset)), TOO_MANY_OPS);
    }
}
