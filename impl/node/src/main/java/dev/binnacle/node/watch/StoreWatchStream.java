package dev.binnacle.node.watch;

import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.store.watch.WatchHub;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchSink;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A watch stream of a client. All its calls run on the store thread, in their order. */
public final class StoreWatchStream implements WatchStreamHandle {
    private final StoreAgent store;
    private WatchHub.@Nullable Stream stream; // owned by the store thread; null when closed

    public StoreWatchStream(WatchSink sink, StoreAgent store) {
        this.store = store;
        store.execute(agent -> stream = agent.hub().open(sink));
    }

    @Override
    public void request(WatchRequest request) {
        onStoreThread(open -> open.request(request, store.view()));
    }

    @Override
    public void onSinkReady() {
        onStoreThread(WatchHub.Stream::onSinkReady);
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
