package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResponseBudgetTest {
    private static final Result TOO_LARGE = new Result.Refused(StoreError.RESPONSE_TOO_LARGE);

    private final KeySpace store = KeySpace.open(new MemoryBackend(), new StoreConfig(2500));

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    private static RangeQuery first(int limit) {
        return new RangeQuery(
                KeyRange.all(),
                0,
                limit,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
    }

    @BeforeEach
    void fill() {
        List.of("a", "b", "c").forEach(key -> apply(TestCommands.put(key, "v".repeat(1000))));
    }

    @Test
    void a_range_above_the_limit_is_refused_and_its_pages_are_not() {
        assertThat(store.view().range(first(3)).result()).isEqualTo(TOO_LARGE);
        assertThat(((Result.Range) store.view().range(first(2)).result()).kvs()).hasSize(2);
    }

    @Test
    void the_ranges_of_a_transaction_share_the_limit() {
        TxnOp.Txn txn = new TxnOp.Txn(List.of(), List.of(first(2), first(1)), List.of());

        assertThat(store.view().readOnlyTxn(txn).result()).isEqualTo(TOO_LARGE);
    }

    @Test
    void a_delete_takes_effect_although_its_previous_values_are_too_large() {
        assertThat(apply(new TxnOp.DeleteRange(KeyRange.all(), true))).isEqualTo(TOO_LARGE);
        assertThat(((Result.Range) store.view().range(first(1)).result()).count())
                .isZero();
    }

    @Property(tries = 100)
    void members_with_different_limits_have_the_same_state_and_events(@ForAll("commands") List<Command> commands) {
        KeySpace limited = KeySpace.open(new MemoryBackend(), new StoreConfig(0));
        KeySpace unlimited = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);

        for (Command command : commands) {
            long index = limited.appliedIndex() + 1;
            assertThat(limited.apply(index, 1, command).events())
                    .hasSameSizeAs(unlimited.apply(index, 1, command).events());
            assertThat(limited.view().hashKv(0)).isEqualTo(unlimited.view().hashKv(0));
        }
    }

    @Property(tries = 100)
    void the_index_has_the_size_of_every_record_also_after_a_restart(@ForAll("commands") List<Command> commands) {
        MemoryBackend backend = new MemoryBackend();
        StoreConfig inParts = new StoreConfig(Long.MAX_VALUE, 1, 0);
        KeySpace written = KeySpace.open(backend, inParts);
        commands.forEach(command -> written.apply(written.appliedIndex() + 1, 1, command));

        for (View view : List.of(written.view(), KeySpace.open(backend, inParts).view())) {
            for (long at = Math.max(1, view.compactRevision()); at <= view.revision(); at++) {
                RangeQuery all = new RangeQuery(
                        KeyRange.all(),
                        at,
                        0,
                        RangeQuery.Sort.BY_KEY,
                        RangeQuery.RevisionBounds.NONE,
                        RangeQuery.Projection.FULL);
                Result.Range range = (Result.Range) view.inParts().range(all).result();
                for (int i = 0; i < range.count(); i++) {
                    StoredKeys keys = Objects.requireNonNull(range.storedKvs());
                    assertThat(EtcdRecordCodec.encodeKeyValue(
                                    keys.read(i, i + 1).get(0)))
                            .hasSize(keys.messageSizeBytes(i));
                }
            }
        }
    }

    @Property(tries = 100)
    void spare_memory_changes_no_result_of_a_sort(
            @ForAll("commands") List<Command> commands,
            @ForAll RangeQuery.Projection projection,
            @ForAll boolean isDescending,
            @ForAll @IntRange(max = 4) int limit,
            @ForAll @IntRange(max = 2_000) int spareBytes) {
        KeySpace written = KeySpace.open(new MemoryBackend(), new StoreConfig(Long.MAX_VALUE, 1, 0));
        commands.forEach(command -> written.apply(written.appliedIndex() + 1, 1, command));
        var sort = new RangeQuery.Sort(RangeQuery.Sort.Target.VALUE, isDescending);
        var query = new RangeQuery(KeyRange.all(), 0, limit, sort, RangeQuery.RevisionBounds.NONE, projection);

        var atOnce = (Result.Range) written.view().range(query).result();
        StoredKeys keys =
                ((Result.Range) written.view().inParts(spareBytes).range(query).result()).storedKvs();

        assertThat(keys == null ? List.of() : keys.read(0, keys.size()))
                .usingRecursiveComparison()
                .isEqualTo(atOnce.kvs());
    }

    @Provide
    Arbitrary<List<Command>> commands() {
        return TestCommands.commands().list().ofMinSize(10).ofMaxSize(40);
    }
}
