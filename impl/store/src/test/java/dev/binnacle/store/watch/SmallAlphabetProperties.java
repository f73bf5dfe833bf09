package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.ModelStore;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/**
 * Random walks over few kinds of step, with two keys, one lease and one stream of watches. With so little choice, the
 * steps meet on the same key far more often than in the other properties, whose commands are of every shape.
 */
@AddLifecycleHook(AlsoWithTinySizes.class)
class SmallAlphabetProperties {
    private static final byte[] A = {'a'};
    private static final byte[] B = {'b'};
    private static final long LEASE = 7;

    enum Step {
        PUT_A,
        PUT_B,
        PUT_A_WITH_LEASE,
        DELETE_A,
        DELETE_ALL,
        PUT_A_AND_DELETE_B,
        GRANT,
        REVOKE,
        COMPACT_NEWEST,
        COMPACT_PREVIOUS,
        REMOVE_ONE_RECORD,
        FINISH_COMPACTION,
        PUBLISH,
        RESTART,
        SNAPSHOT_WITH_DELETION,
        WATCH_ALL_FROM_OLDEST,
        WATCH_A_FROM_NOW,
        CANCEL,
        PROGRESS,
        FILL_SINK,
        MAKE_ROOM_FOR_ONE,
        CATCH_UP_ONE_RECORD
    }

    @Property(tries = 1_000)
    void every_walk_shows_what_the_model_shows(@ForAll("walks") List<Step> steps, @ForAll boolean isHashed) {
        Walk walk = new Walk(new StoreConfig(Long.MAX_VALUE, isHashed ? Long.MAX_VALUE : -1));
        for (Step step : steps) {
            walk.take(step).run();
            walk.compareAt(walk.model.revision());
        }

        walk.catchUpCompletely();
        walk.finishCompaction();
        walk.restart();
        for (long revision = 1; revision <= walk.model.revision(); revision++) {
            walk.compareAt(revision);
        }
    }

    @Provide
    Arbitrary<List<Step>> walks() {
        return Arbitraries.of(Step.class)
                .list()
                .ofMinSize(1)
                .ofMaxSize(40)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    private static final class Walk {
        private final MemoryBackend backend = new MemoryBackend();
        private final ModelStore model = new ModelStore();
        private final VerifyingWatchClient client = new VerifyingWatchClient(model);
        private final List<ApplyResult> unpublished = new ArrayList<>();
        private final StoreConfig config;
        private final WatchHub hub;
        private KeySpace store;

        Walk(StoreConfig config) {
            this.config = config;
            store = KeySpace.open(backend, config);
            hub = new WatchHub(store.view(), () -> 0);
            client.stream = hub.open(client);
        }

        Runnable take(Step step) {
            return switch (step) {
                case PUT_A -> () -> apply(put(A, 0));
                case PUT_B -> () -> apply(put(B, 0));
                case PUT_A_WITH_LEASE -> () -> apply(put(A, LEASE));
                case DELETE_A -> () -> apply(delete(KeyRange.single(A)));
                case DELETE_ALL -> () -> apply(delete(KeyRange.all()));
                case PUT_A_AND_DELETE_B ->
                    () -> apply(new TxnOp.Txn(List.of(), List.of(put(A, 0), delete(KeyRange.single(B))), List.of()));
                case GRANT -> () -> apply(new Command.LeaseGrant(LEASE, 60));
                case REVOKE -> () -> apply(new Command.LeaseRevoke(LEASE));
                case COMPACT_NEWEST -> () -> apply(new Command.Compact(model.revision()));
                case COMPACT_PREVIOUS -> () -> apply(new Command.Compact(model.revision() - 1));
                case REMOVE_ONE_RECORD -> () -> afterPublishing(() -> store.compactStep(1));
                case FINISH_COMPACTION -> this::finishCompaction;
                case PUBLISH -> () -> afterPublishing(() -> {});
                case RESTART -> () -> afterPublishing(this::restart);
                case SNAPSHOT_WITH_DELETION -> () -> afterPublishing(this::installSnapshot);
                case WATCH_ALL_FROM_OLDEST -> () -> watch(KeyRange.all(), Math.max(1, model.compactRevision()));
                case WATCH_A_FROM_NOW -> () -> watch(KeyRange.single(A), 0);
                case CANCEL -> () -> client.request(new WatchRequest.Cancel(0), store.view());
                case PROGRESS -> () -> client.request(new WatchRequest.Progress(), store.view());
                case FILL_SINK -> () -> client.setCapacity(0);
                case MAKE_ROOM_FOR_ONE -> () -> client.setCapacity(1);
                case CATCH_UP_ONE_RECORD -> () -> afterPublishing(() -> hub.catchUp(store.view(), 1));
            };
        }

        private TxnOp.Put put(byte[] key, long lease) {
            return new TxnOp.Put(key, new byte[] {(byte) model.revision()}, lease, true, false, false);
        }

        private static TxnOp.DeleteRange delete(KeyRange keys) {
            return new TxnOp.DeleteRange(keys, true);
        }

        private void apply(Command command) {
            ApplyResult applied = store.apply(store.appliedIndex() + 1, 1, command);
            assertThat(ValueFormatter.of(applied))
                    .as("the response")
                    .isEqualTo(ValueFormatter.of(model.apply(command)));
            unpublished.add(applied);
        }

        /** A member does all other work between two batches of entries. */
        private void afterPublishing(Runnable work) {
            View view = store.view();
            unpublished.forEach(applied -> hub.publish(applied.response().revision(), applied.events(), view));
            unpublished.clear();
            work.run();
        }

        private void watch(KeyRange keys, long startRevision) {
            var options = new WatchRequest.Options(true, false, false, false);
            client.request(new WatchRequest.Create(0, keys, startRevision, options), store.view());
        }

        void finishCompaction() {
            afterPublishing(() -> {
                while (store.compactStep(Integer.MAX_VALUE)) {
                    compareAt(model.revision()); // another compaction has waited for this one
                }
            });
        }

        /** The watches go on, as those of a client that connects again. */
        void restart() {
            store = KeySpace.open(backend, config);
            hub.snapshotInstalled(store.view());
        }

        private void installSnapshot() {
            apply(delete(KeyRange.single(A)));
            unpublished.clear();
            restart();
        }

        void catchUpCompletely() {
            afterPublishing(() -> client.setCapacity(Integer.MAX_VALUE));
            for (int round = 0; hub.catchUp(store.view(), 7); round++) {
                assertThat(round).as("the rounds of catching up").isLessThan(1_000);
            }
            client.assertNothingMissing(model.revision());
        }

        void compareAt(long revision) {
            View view = store.view();
            var all = new RangeQuery(
                    KeyRange.all(),
                    revision,
                    0,
                    RangeQuery.Sort.BY_KEY,
                    RangeQuery.RevisionBounds.NONE,
                    RangeQuery.Projection.FULL);
            assertThat(ValueFormatter.of(List.of(view.range(all), view.leases())))
                    .as("the keys at revision %d, and the leases", revision)
                    .isEqualTo(ValueFormatter.of(List.of(model.range(all), model.leases())));
        }
    }
}
