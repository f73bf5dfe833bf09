package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of etcd 3.7 for transactions. */
class TxnTest {
    private static final RangeQuery GET_A = RangeQuery.single(TestCommands.bytes("a"));

    private final MemoryBackend backend = new MemoryBackend();
    private final KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    @Test
    void nested_compares_see_the_state_before_the_transaction() {
        TxnOp.Txn inner = new TxnOp.Txn(
                List.of(version("a", Compare.Relation.EQUAL, 1)),
                List.of(TestCommands.put("b", "changed state")),
                List.of(TestCommands.put("b", "initial state")));

        apply(txn(TestCommands.put("a", "1"), inner));

        assertThat(value("b")).isEqualTo("initial state");
    }

    @Test
    void changes_share_one_revision_and_are_numbered() {
        apply(txn(TestCommands.put("a", "1"), txn(TestCommands.put("b", "1")), TestCommands.put("c", "1")));

        assertThat(store.view().revision()).isEqualTo(2);
        for (int sub = 0; sub < 3; sub++) {
            assertThat(backend.read(2, sub)).isNotNull();
        }
    }

    @Test
    void responses_contain_the_revision_at_their_execution() {
        TxnOp.Txn nested = txn(TestCommands.put("b", "1"));
        ApplyResult applied = apply(txn(GET_A, TestCommands.delete("x"), TestCommands.put("a", "1"), GET_A, nested));
        Result.Txn txn = (Result.Txn) applied.response().result();

        assertThat(applied.response().revision()).isEqualTo(2);
        assertThat(txn.responses()).extracting(Result.ResponseOp::revision).containsExactly(1L, 1L, 2L, 2L, 0L);
        assertThat(((Result.Range) txn.responses().get(3).result()).count()).isEqualTo(1);
    }

    @Test
    void a_transaction_without_changes_creates_no_revision() {
        ApplyResult applied = apply(txn(GET_A, TestCommands.delete("a")));

        assertThat(applied.response().revision()).isEqualTo(1);
        assertThat(applied.events()).isEmpty();
    }

    @Test
    void an_invalid_operation_in_the_executed_branch_aborts_the_transaction() {
        TxnOp.Put missingLease = new TxnOp.Put(TestCommands.bytes("b"), new byte[0], 9, false, false, false);
        TxnOp.Put missingKey = new TxnOp.Put(TestCommands.bytes("b"), new byte[0], 0, false, true, false);

        assertRefused(StoreError.LEASE_NOT_FOUND, txn(TestCommands.put("a", "1"), txn(missingLease)));
        assertRefused(StoreError.KEY_NOT_FOUND, txn(TestCommands.put("a", "1"), missingKey));
        assertRefused(StoreError.FUTURE_REVISION, txn(TestCommands.put("a", "1"), getAt(2)));
        assertThat(store.view().revision()).isEqualTo(1);
    }

    @Test
    void a_put_that_ignores_value_and_lease_creates_a_key_that_its_transaction_has_deleted() {
        apply(txn(TestCommands.put("a", "1")));
        TxnOp.Put ignoring = new TxnOp.Put(TestCommands.bytes("a"), new byte[0], 0, false, true, true);

        apply(txn(TestCommands.delete("a"), txn(ignoring)));

        assertThat(value("a")).isEmpty();
        assertThat(backend.read(3, 1)).extracting(MvccKeyValue::createRevision).isEqualTo(3L);
    }

    @Test
    void the_first_invalid_operation_determines_the_error() {
        TxnOp.Put missingLease = new TxnOp.Put(TestCommands.bytes("b"), new byte[0], 9, false, true, false);

        assertRefused(StoreError.FUTURE_REVISION, txn(getAt(7), missingLease));
        assertRefused(StoreError.LEASE_NOT_FOUND, txn(missingLease, getAt(7)));
    }

    @Test
    void an_invalid_operation_in_the_other_branch_has_no_effect() {
        TxnOp.Txn txn = new TxnOp.Txn(
                List.of(version("a", Compare.Relation.GREATER, 0)),
                List.of(getAt(7)),
                List.of(TestCommands.put("a", "1")));

        assertThat(((Result.Txn) apply(txn).response().result()).succeeded()).isFalse();
        assertThat(value("a")).isEqualTo("1");
    }

    @Test
    void a_key_put_and_deleted_in_one_transaction_produces_both_events() {
        ApplyResult applied = apply(txn(TestCommands.put("b", "1"), new TxnOp.DeleteRange(KeyRange.all(), false)));

        assertThat(applied.events()).hasSize(2);
        assertThat(((Result.Range) store.view()
                                .range(RangeQuery.single(TestCommands.bytes("b")))
                                .result())
                        .count())
                .isZero();
    }

    @Test
    void a_missing_key_compares_as_zero_and_never_matches_by_value() {
        for (Compare.Target target : Compare.Target.values()) {
            Compare isZero = new Compare(GET_A.keys(), target, Compare.Relation.EQUAL, 0, new byte[0]);
            TxnOp.Txn txn = new TxnOp.Txn(List.of(isZero), List.of(), List.of());
            boolean succeeded = ((Result.Txn) apply(txn).response().result()).succeeded();
            assertThat(succeeded).as(target.name()).isEqualTo(target != Compare.Target.VALUE);
        }
    }

    private static TxnOp.Txn txn(TxnOp... operations) {
        return new TxnOp.Txn(List.of(), List.of(operations), List.of());
    }

    private static RangeQuery getAt(long revision) {
        return new RangeQuery(
                GET_A.keys(),
                revision,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
    }

    private static Compare version(String key, Compare.Relation relation, long version) {
        KeyRange keys = KeyRange.single(TestCommands.bytes(key));
        return new Compare(keys, Compare.Target.VERSION, relation, version, new byte[0]);
    }

    private ApplyResult apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command);
    }

    private void assertRefused(StoreError error, Command command) {
        assertThat(apply(command).response().result()).isEqualTo(new Result.Refused(error));
    }

    private String value(String key) {
        Result.Range range = (Result.Range)
                store.view().range(RangeQuery.single(TestCommands.bytes(key))).result();
        return new String(range.kvs().get(0).value(), StandardCharsets.ISO_8859_1);
    }
}
