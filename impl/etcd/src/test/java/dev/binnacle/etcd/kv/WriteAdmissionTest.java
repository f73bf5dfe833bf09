package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.putRequest;
import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteAdmissionTest {
    private static final String NO_SPACE = SteppedServer.NO_SPACE;
    private static final RequestOp READ =
            RequestOp.newBuilder().setRequestRange(rangeRequest("a")).build();

    private final SteppedServer server = new SteppedServer();

    private String put(PutRequest request) {
        return server.call(KVGrpc.getPutMethod(), request).outcome();
    }

    private String txn(List<RequestOp> success, List<RequestOp> failure) {
        TxnRequest txn = TxnRequest.newBuilder()
                .addAllSuccess(success)
                .addAllFailure(failure)
                .build();
        return server.call(KVGrpc.getTxnMethod(), txn).outcome();
    }

    private static RequestOp op(String key) {
        return RequestOp.newBuilder().setRequestPut(putRequest(key, "vvv")).build();
    }

    private static RequestOp nested(RequestOp op) {
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addSuccess(op))
                .build();
    }

    private void leaveRoomOnlyToOverwrite() {
        server.member.hasRoom = false;
        server.member.hasRoomToOverwrite = true;
    }

    @Test
    void a_put_costs_its_key_its_value_and_256_bytes() {
        server.member.roomBytes = 261;

        assertThat(put(putRequest("ab", "vvv"))).isEqualTo("OK");
        assertThat(put(putRequest("abc", "vvv"))).isEqualTo(NO_SPACE);
        assertThat(put(putRequest("ab", "vvvv"))).isEqualTo(NO_SPACE);
    }

    @Test
    void a_transaction_costs_the_puts_of_its_more_expensive_branch() {
        server.member.roomBytes = 2 * 260;
        List<RequestOp> fitting = List.of(op("a"), READ, nested(op("b")));
        List<RequestOp> larger = List.of(op("a"), nested(op("bb")));

        assertThat(txn(fitting, fitting)).isEqualTo("OK");
        assertThat(txn(larger, fitting)).isEqualTo(NO_SPACE);
        assertThat(txn(fitting, larger)).isEqualTo(NO_SPACE);
    }

    @Test
    void a_transaction_without_puts_needs_no_room() {
        server.member.hasRoom = false;

        assertThat(txn(List.of(READ, nested(READ)), List.of())).isEqualTo("OK");
    }

    @Test
    void a_value_that_is_overwritten_may_grow_by_128_bytes() {
        server.put("a", "v".repeat(10));
        leaveRoomOnlyToOverwrite();

        assertThat(put(putRequest("a", "v".repeat(139)))).isEqualTo(NO_SPACE);
        assertThat(put(putRequest("a", "v".repeat(138)))).isEqualTo("OK");
        assertThat(put(putRequest("new", ""))).isEqualTo(NO_SPACE);
    }

    @ParameterizedTest
    @CsvSource({"128, true", "129, false"})
    void only_a_small_value_may_be_written_again_without_being_sent(int valueBytes, boolean isAdmitted) {
        server.put("a", "v".repeat(valueBytes));
        leaveRoomOnlyToOverwrite();

        assertThat(put(putRequest("a", "").toBuilder().setIgnoreValue(true).build()))
                .isEqualTo(isAdmitted ? "OK" : NO_SPACE);
    }

    @Test
    void every_put_of_a_transaction_must_overwrite() {
        server.put("a", "");
        server.put("b", "");
        leaveRoomOnlyToOverwrite();

        assertThat(txn(List.of(op("a"), READ), List.of(nested(op("b"))))).isEqualTo("OK");
        assertThat(txn(List.of(op("a"), op("new")), List.of())).isEqualTo(NO_SPACE);
        assertThat(txn(List.of(op("a")), List.of(nested(op("new"))))).isEqualTo(NO_SPACE);
        server.member.hasRoomToOverwrite = false;
        assertThat(txn(List.of(op("a")), List.of())).isEqualTo(NO_SPACE);
    }

    @Test
    void the_refusal_does_not_tell_whether_a_forbidden_key_exists() {
        server.put("own", "");
        server.put("other", "");
        server.logInWith(Permission.Kind.WRITE, "own", "");
        leaveRoomOnlyToOverwrite();

        assertThat(put(putRequest("own", ""))).isEqualTo("OK");
        assertThat(put(putRequest("other", ""))).isEqualTo(NO_SPACE);
    }
}
