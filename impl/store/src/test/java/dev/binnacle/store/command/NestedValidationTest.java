package dev.binnacle.store.command;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.RequestValidator.RequestError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error is found in whichever branch it hides. */
class NestedValidationTest {
    private final RequestValidator validator = new RequestValidator(4);

    private static TxnOp.Txn txn(boolean isSuccess, TxnOp... operations) {
        return isSuccess
                ? new TxnOp.Txn(List.of(), List.of(operations), List.of())
                : new TxnOp.Txn(List.of(), List.of(), List.of(operations));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void every_branch_of_a_nested_transaction_is_checked(boolean outer, boolean inner) {
        TxnOp a = put("a", "");

        assertThat(validator.check(txn(outer, txn(inner, a, put("b", "")), delete("c"))))
                .isEmpty();
        assertThat(validator.check(txn(outer, txn(inner, a, a)))).contains(RequestError.DUPLICATE_KEY);
        assertThat(validator.check(txn(outer, txn(inner, a), a))).contains(RequestError.DUPLICATE_KEY);
        assertThat(validator.check(txn(outer, txn(inner, a), delete("a")))).contains(RequestError.DUPLICATE_KEY);
        assertThat(validator.check(txn(outer, txn(inner, delete("a")), a))).contains(RequestError.DUPLICATE_KEY);
        assertThat(validator.check(txn(outer, txn(inner, a), txn(inner, a)))).contains(RequestError.DUPLICATE_KEY);
        assertThat(validator.check(txn(outer, txn(inner, a, delete(""))))).contains(RequestError.EMPTY_KEY);
        assertThat(validator.check(txn(outer, txn(inner, a, a, a, a)))).contains(RequestError.TOO_MANY_OPS);
    }

    @Test
    void a_compare_needs_a_key() {
        Compare compare =
                new Compare(KeyRange.single(bytes("")), Compare.Target.MOD, Compare.Relation.EQUAL, 0, bytes(""));

        assertThat(validator.check(new TxnOp.Txn(List.of(compare), List.of(), List.of())))
                .contains(RequestError.EMPTY_KEY);
    }
}
