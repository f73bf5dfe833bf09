package dev.binnacle.store.command;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

class TxnOpTest {
    private static final TxnOp READ = RangeQuery.single(bytes("k"));
    private static final TxnOp PUT = put("k", "v");

    private static TxnOp.Txn txn(TxnOp success, TxnOp failure) {
        return new TxnOp.Txn(List.of(), List.of(READ, success), List.of(READ, failure));
    }

    @Test
    void a_put_in_any_branch_at_any_depth_needs_space() {
        assertThat(List.of(txn(PUT, READ), txn(READ, PUT), txn(txn(READ, PUT), READ)))
                .allMatch(TxnOp.Txn::hasPuts);
    }

    @Test
    void reads_and_deletes_need_no_space() {
        assertThat(List.of(txn(READ, READ), txn(delete("k"), READ), txn(READ, txn(delete("k"), READ))))
                .noneMatch(TxnOp.Txn::hasPuts);
    }

    @Test
    void only_ranges_in_both_branches_are_read_only() {
        assertThat(txn(READ, READ).isReadOnly()).isTrue();
        assertThat(List.of(txn(PUT, READ), txn(READ, delete("k")), txn(txn(READ, READ), READ)))
                .noneMatch(TxnOp.Txn::isReadOnly);
    }

    @Test
    void a_command_has_at_most_one_principal() {
        Command plain = new Command.Compact(1);
        Command sent = new Command.Authenticated(new Principal("ann", 1), plain);

        assertThat(List.of(plain.unwrapped(), sent.unwrapped())).containsOnly(plain);
        assertThatThrownBy(() -> new Command.Authenticated(new Principal("bob", 1), sent))
                .hasMessage("the command of user bob already has a principal");
    }
}
