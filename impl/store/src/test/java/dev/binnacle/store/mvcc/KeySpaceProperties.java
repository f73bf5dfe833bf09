package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RequestValidator;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Compares the key space with its model after random commands, compaction steps, flushes, restarts and crashes. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class KeySpaceProperties {
    private static final RequestValidator VALIDATOR = new RequestValidator(128);

    /** One random step. */
    interface Step {
        void run(StoreUnderTest subject);
    }

    private record Apply(Command command) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.apply(command);
        }
    }

    private record CheckRange(RangeQuery query) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.check(query);
        }
    }

    private record CheckTxn(TxnOp.Txn txn) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.check(txn);
        }
    }

    private record CheckHash(long revision) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.checkHash(revision);
        }
    }

    /** Compacts to a recent revision, which {@link TestCommands#commands} rarely does. */
    private record CompactTo(int back) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.apply(new Command.Compact(subject.store.view().revision() - back));
        }
    }

    private record Compact(int recordsMax) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.store.compactStep(recordsMax);
        }
    }

    private record Flush() implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.backend.flush();
        }
    }

    /** @param lost maximum number of log entries to lose; flushed entries are never lost */
    private record Crash(int lost) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.crash(lost);
        }
    }

    @Property(tries = 600)
    void the_key_space_matches_its_model(@ForAll("steps") List<Step> steps, @ForAll boolean isHashed) {
        // A compaction without a hash visits only the records since the previous one.
        StoreUnderTest subject = new StoreUnderTest(new StoreConfig(Long.MAX_VALUE, isHashed ? Long.MAX_VALUE : -1));
        steps.forEach(step -> step.run(subject));
        subject.checkEverything();
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Step> step = Arbitraries.frequencyOf(
                Tuple.of(20, TestCommands.commands().map(Apply::new)),
                Tuple.of(8, TestCommands.queries().map(CheckRange::new)),
                Tuple.of(2, TestCommands.readOnlyTxns().map(CheckTxn::new)),
                Tuple.of(2, TestCommands.revisions().map(CheckHash::new)),
                Tuple.of(2, Arbitraries.integers().between(0, 4).map(CompactTo::new)),
                Tuple.of(3, Arbitraries.integers().between(1, 6).map(Compact::new)),
                Tuple.of(1, Arbitraries.just(new Flush())),
                Tuple.of(1, Arbitraries.integers().between(0, 4).map(Crash::new)));
        return step.list().ofMinSize(1).ofMaxSize(70).withSizeDistribution(RandomDistribution.uniform());
    }

    /** A store, its model, and copies of the model after each log entry to which a crash can reset the store. */
    static final class StoreUnderTest {
        final MemoryBackend backend = new MemoryBackend();
        private final StoreConfig config;
        KeySpace store;
        private ModelStore model = new ModelStore();
        private final TreeMap<Long, ModelStore> modelsByIndex = new TreeMap<>();
        /** Earlier views with copies of the model at that time: views must not change. */
        private final List<View> oldViews = new ArrayList<>();

        private final List<ModelStore> oldModels = new ArrayList<>();

        StoreUnderTest(StoreConfig config) {
            this.config = config;
            store = KeySpace.open(backend, config);
            modelsByIndex.put(0L, model.copy());
        }

        void apply(Command command) {
            if (command instanceof TxnOp operation && VALIDATOR.check(operation).isPresent()) {
                return;
            }
            Command decoded = CommandCodec.decode(CommandCodec.encode(command), 0);
            long index = store.appliedIndex() + 1;
            ApplyResult applied = store.apply(index, 1, decoded);

            assertThat(ValueFormatter.of(applied))
                    .as(() -> "response to " + ValueFormatter.of(command))
                    .isEqualTo(ValueFormatter.of(model.apply(command)));
            modelsByIndex.put(index, model.copy());
            if (index % 3 == 0) {
                oldViews.add(store.view());
                oldModels.add(model.copy());
            }
        }

        void check(RangeQuery query) {
            View view = store.view();
            assertSameRange(view, model, query);
            for (int old = 0; old < oldViews.size(); old++) {
                long at = query.revision() <= 0 ? oldViews.get(old).revision() : query.revision();
                if (at >= model.compactRevision()) {
                    assertSameRange(oldViews.get(old), oldModels.get(old), query);
                } else if (oldViews.get(old).range(query).result() instanceof Result.Refused refused) {
                    assertThat(refused.error()).isIn(StoreError.COMPACTED, StoreError.FUTURE_REVISION);
                }
            }
        }

        private static void assertSameRange(View view, ModelStore model, RangeQuery query) {
            assertThat(ValueFormatter.of(view.range(query)))
                    .as(() -> "range " + ValueFormatter.of(query))
                    .isEqualTo(ValueFormatter.of(model.range(query)));
        }

        void check(TxnOp.Txn txn) {
            assertThat(ValueFormatter.of(store.view().readOnlyTxn(txn)))
                    .as(() -> ValueFormatter.of(txn))
                    .isEqualTo(ValueFormatter.of(model.copy().apply(txn).response()));
        }

        void checkHash(long revision) {
            View.HashKv expected = model.hashKv(revision);
            assertSameHash(store.view(), revision, expected);
            // The hashes of old views must not depend on later compactions.
            for (View old : oldViews) {
                if (revision > 0 && revision <= old.revision()) {
                    assertSameHash(old, revision, expected);
                }
            }
        }

        private void assertSameHash(View view, long revision, View.HashKv expected) {
            View.HashKv hash = view.hashKv(revision);
            // After a finished compaction, HashKV of its revision returns the hash computed during the compaction.
            boolean isRemembered = hash.error() == null && hash.compactRevision() < expected.compactRevision();
            if (isRemembered) {
                assertThat(hash.hashRevision()).isLessThanOrEqualTo(store.finishedCompactRevision());
            } else if (hash.error() != null) {
                assertThat(hash.error()).isEqualTo(expected.error());
            } else {
                assertThat(hash).isEqualTo(expected);
            }
        }

        void crash(int lost) {
            long index = Math.max(backend.flushedIndex(), store.appliedIndex() - lost);
            backend.crash(index);
            store = KeySpace.open(backend, config);
            assertThat(store.appliedIndex()).isEqualTo(index);
            model = modelsByIndex.floorEntry(index).getValue().copy();
            modelsByIndex.tailMap(index, false).clear();
            oldViews.clear();
            oldModels.clear();
        }

        void checkEverything() {
            View view = store.view();
            assertThat(view.revision()).isEqualTo(model.revision());
            assertThat(view.compactRevision()).isEqualTo(model.compactRevision());
            assertThat(ValueFormatter.of(view.leases())).isEqualTo(ValueFormatter.of(model.leases()));
            for (long at = Math.max(1, model.compactRevision()); at <= model.revision(); at++) {
                for (RangeQuery.Projection projection : RangeQuery.Projection.values()) {
                    checkAll(at, projection);
                }
                checkHash(at);
                assertSameChanges(view, at);
            }
            assertSupersededRecordsAreRemoved();
        }

        private void checkAll(long at, RangeQuery.Projection projection) {
            for (long limit = 0; limit <= 3; limit++) {
                check(new RangeQuery(
                        KeyRange.all(), at, limit, RangeQuery.Sort.BY_KEY, RangeQuery.RevisionBounds.NONE, projection));
            }
        }

        /** After a finished compaction, the backend contains the state at its revision and all later changes. */
        private void assertSupersededRecordsAreRemoved() {
            while (store.compactStep(5)) {
                assertThat(store.finishedCompactRevision()).isLessThan(model.compactRevision());
            }
            List<String> kept = new ArrayList<>();
            backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> kept.add(main + "/" + sub));
            assertThat(kept).isEqualTo(model.retainedPositions());
        }

        private void assertSameChanges(View view, long revision) {
            List<String> seen = new ArrayList<>();
            boolean isComplete = view.scanChanges(revision, revision, (main, sub, record) -> {
                seen.add(main + "/" + sub + " " + ValueFormatter.of(record));
                return true;
            });
            List<String> expected = new ArrayList<>();
            for (int sub = 0; sub < model.events(revision).size(); sub++) {
                if (model.isRetained(revision, sub)) {
                    MvccKeyValue kv = model.events(revision).get(sub).kv();
                    expected.add(revision + "/" + sub + " " + ValueFormatter.of(kv));
                }
            }
            assertThat(isComplete).isTrue();
            assertThat(seen).isEqualTo(expected);
        }
    }
}
