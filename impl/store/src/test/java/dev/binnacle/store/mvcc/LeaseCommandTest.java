package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Result;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseCommandTest {
    private final MemoryBackend backend = new MemoryBackend();
    private final KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    private void attach(String key, long leaseId) {
        apply(new TxnOp.Put(bytes(key), bytes(""), leaseId, false, false, false));
    }

    private void assertLeases(String... expected) {
        for (View view : List.of(
                store.view(), KeySpace.open(backend, StoreConfig.DEFAULT).view())) {
            assertThat(view.leases())
                    .map(lease -> lease.leaseId() + ": " + lease.remainingTtlSeconds() + " of "
                            + lease.grantedTtlSeconds() + " " + ValueFormatter.of(lease.keys()))
                    .containsExactly(expected);
        }
    }

    @Test
    void a_key_belongs_to_the_lease_of_its_last_put_until_it_is_deleted() {
        assertThat(apply(new Command.LeaseGrant(1, 10))).isEqualTo(new Result.LeaseGrant(1, 10));
        apply(new Command.LeaseGrant(2, 20));
        List.of("moved", "kept", "detached", "deleted").forEach(key -> attach(key, 1));

        attach("moved", 2);
        attach("kept", 1);
        attach("detached", 0);
        apply(delete("deleted"));

        assertLeases("1: 0 of 10 ['kept']", "2: 0 of 20 ['moved']");
        assertThat(requireNonNull(store.view().lease(2)).grantedTtlSeconds()).isEqualTo(20);
        assertThat(store.view().lease(3)).isNull();
    }

    @Test
    void a_checkpoint_keeps_the_keys_and_ignores_revoked_leases() {
        apply(new Command.LeaseGrant(1, 10));
        apply(new Command.LeaseGrant(2, 20));
        attach("k", 2);
        assertThat(apply(new Command.LeaseRevoke(1))).isEqualTo(new Result.Done());

        Result result = apply(new Command.LeaseCheckpoint(
                List.of(new Command.LeaseCheckpoint.Remaining(1, 5), new Command.LeaseCheckpoint.Remaining(2, 6))));

        assertThat(result).isEqualTo(new Result.Done());
        assertLeases("2: 6 of 20 ['k']");
    }
}
