package dev.binnacle.store;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResultTest {
    private static final MvccKeyValue KV = new MvccKeyValue(bytes("key"), 2, 2, 1, bytes("value"), 0);

    @Test
    void the_size_of_a_result_is_that_of_its_keys_with_200_bytes_for_each() {
        Result put = new Result.Put(KV);
        Result range = new Result.Range(List.of(KV, KV), false, 2);
        Result txn = new Result.Txn(true, List.of(new Result.ResponseOp(2, put), new Result.ResponseOp(2, range)));

        assertThat(List.of(put, range, txn, new Result.DeleteRange(9, List.of(KV))))
                .extracting(result -> result.sizeBytes())
                .containsExactly(208L, 416L, 624L, 208L);
    }

    @Test
    void a_result_without_keys_has_no_size() {
        assertThat(new Result.Put(null).sizeBytes()).isZero();
        assertThat(new Result.Done().sizeBytes()).isZero();
    }
}
