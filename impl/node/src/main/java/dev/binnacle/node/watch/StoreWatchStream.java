package dev.binnacle.node.watch;

import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.store.watch.WatchHub;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchSink;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch stream of a client. All its calls run on the store thread, in their order, and none is refused. While the
 * queue of the store is full, the client port opens no stream and reads one request of each stream at a time, so a
 * stream adds only a few tasks beyond the limit.
 */
final class StoreWatchStream implements WatchStreamHandle {
    private final StoreAgent store;
    private final AtomicBoolean isReadinessQueued = new AtomicBoolean();
    private WatchHub.@Nullable Stream stream; // owned by the store thread; null when closed

    StoreWatchStream(WatchSink sink, StoreAgent store) {
        this.store = store;
        store.execute(agent -> stream = agent.hub().open(sink));
    }

    @Override
    public void request(WatchRequest request) {
        onStoreThread(open -> open.request(request, store.view()));
    }

    @Override
    public void onSinkReady() {
        if (isReadinessQueued.compareAndSet(false, true)) {
            onStoreThread(open -> {
                isReadinessQueued.set(false);
                open.onSinkReady();
            });
        }
    }

    @Override
    public void whenReady(Runnable next) {
        onStoreThread(open -> next.run());
    }

    @Override
    public void close() {
        onStoreThread(open -> {
            open.close();
            stream = null;
        });
    }

    private void onStoreThread(Consumer<WatchHub.Stream> task) {
        store.execute(agent -> {
            WatchHub.Stream open = stream;
            if (open != null) {
                task.accept(open);
                agent.scheduleWatchCatchUp();
            }
        });
    }
}
