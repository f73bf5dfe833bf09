package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RequestValidator;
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
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Verifies the delivery guarantees of watches with random writes, slow clients, compactions, creates and cancels. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class WatchProperties {
    private static final RequestValidator VALIDATOR = new RequestValidator(128);
    private static final int STREAMS = 2;

    interface Step {
        void run(StoreUnderTest subject);
    }

    /** @param publishesNow false to publish the events together with those of later commands, as in a batch */
    private record Apply(Command command, boolean publishesNow) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.apply(command, publishesNow);
        }
    }

    private record SendRequest(int stream, WatchRequest request) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.request(stream, request);
        }
    }

    private record SetCapacity(int stream, int capacity) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.clients.get(stream).setCapacity(capacity);
        }
    }

    private record CatchUp(int recordsMax) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.publish();
            subject.hub.catchUp(subject.view, recordsMax);
        }
    }

    private record SendProgress() implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.publish();
            subject.hub.sendProgress();
        }
    }

    private record Compact(int recordsMax) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.publish();
            subject.store.compactStep(recordsMax);
            subject.view = subject.store.view();
        }
    }

    /** Applies commands whose state arrives as a snapshot: the hub does not receive their events. */
    private record Install(List<Command> commands) implements Step {
        @Override
        public void run(StoreUnderTest subject) {
            subject.install(commands);
        }
    }

    @Property(tries = 600)
    void watchers_receive_exactly_the_history(@ForAll("steps") List<Step> steps) {
        StoreUnderTest subject = new StoreUnderTest();
        steps.forEach(step -> step.run(subject));
        subject.catchUpCompletely();
        subject.clients.forEach(client -> client.assertNothingMissing(subject.model.revision()));
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Boolean> coins = Arbitraries.of(true, false);
        Arbitrary<Integer> streams = Arbitraries.integers().between(0, STREAMS - 1);
        Arbitrary<WatchRequest.Options> options = Combinators.combine(
                        coins, coins, Arbitraries.of(false, false, true), Arbitraries.of(false, false, true))
                .as(WatchRequest.Options::new);
        Arbitrary<WatchRequest> creates = Combinators.combine(
                        Arbitraries.of(0L, 0L, 0L, 1L, 5L),
                        Arbitraries.oneOf(TestCommands.ranges(), Arbitraries.create(KeyRange::all)),
                        TestCommands.revisions(),
                        options)
                .as(WatchRequest.Create::new);
        Arbitrary<WatchRequest> requests = Arbitraries.frequencyOf(
                Tuple.of(4, creates),
                Tuple.of(1, Arbitraries.longs().between(0, 5).map(WatchRequest.Cancel::new)),
                Tuple.of(2, Arbitraries.create(WatchRequest.Progress::new)));
        Arbitrary<Step> step = Arbitraries.frequencyOf(
                Tuple.of(12, Combinators.combine(TestCommands.commands(), coins).as(Apply::new)),
                Tuple.of(
                        4,
                        Combinators.combine(TestCommands.bulkCommands(), coins).as(Apply::new)),
                Tuple.of(6, Combinators.combine(streams, requests).as(SendRequest::new)),
                Tuple.of(
                        4,
                        Combinators.combine(streams, Arbitraries.integers().between(0, 4))
                                .as(SetCapacity::new)),
                Tuple.of(4, Arbitraries.integers().between(1, 4).map(CatchUp::new)),
                Tuple.of(2, Arbitraries.create(SendProgress::new)),
                Tuple.of(2, Arbitraries.integers().between(1, 8).map(Compact::new)),
                Tuple.of(1, TestCommands.commands().list().ofMaxSize(5).map(Install::new)));
        return step.list().ofMinSize(1).ofMaxSize(90).withSizeDistribution(RandomDistribution.uniform());
    }

    /** A store and its hub, used as a member uses them, with a model. */
    static final class StoreUnderTest {
        final MemoryBackend backend = new MemoryBackend();
        final ModelStore model = new ModelStore();
        KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);
        View view = store.view();
        final WatchHub hub = new WatchHub(view, () -> 0);
        final List<VerifyingWatchClient> clients = new ArrayList<>();
        private final List<ApplyResult> unpublished = new ArrayList<>();

        StoreUnderTest() {
            for (int stream = 0; stream < STREAMS; stream++) {
                VerifyingWatchClient client = new VerifyingWatchClient(model);
                client.stream = hub.open(client);
                clients.add(client);
            }
        }

        void apply(Command command, boolean publishesNow) {
            if (isInvalid(command)) {
                return;
            }
            unpublished.add(store.apply(store.appliedIndex() + 1, 1, command));
            model.apply(command);
            view = store.view();
            if (publishesNow) {
                publish();
            }
        }

        void publish() {
            for (ApplyResult applied : unpublished) {
                hub.publish(applied.response().revision(), applied.events(), view);
            }
            unpublished.clear();
        }

        void request(int stream, WatchRequest request) {
            clients.get(stream).request(request, view);
        }

        void install(List<Command> commands) {
            publish();
            commands.stream().filter(command -> !isInvalid(command)).forEach(command -> {
                store.apply(store.appliedIndex() + 1, 1, command);
                model.apply(command);
            });
            store = KeySpace.open(backend, StoreConfig.DEFAULT);
            view = store.view();
            hub.snapshotInstalled(view);
        }

        /** Lets every client receive all remaining responses. */
        void catchUpCompletely() {
            publish();
            int rounds = 0;
            boolean hasMore = true;
            while (hasMore) {
                clients.forEach(client -> client.setCapacity(Integer.MAX_VALUE));
                hasMore = hub.catchUp(view, 7);
                assertThat(rounds++).as("catching up terminates").isLessThan(10_000);
            }
        }

        private static boolean isInvalid(Command command) {
            return command instanceof TxnOp operation
                    && VALIDATOR.check(operation).isPresent();
        }
    }
}
