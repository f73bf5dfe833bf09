package dev.binnacle.server.threads;

import static dev.binnacle.server.threads.Clients.await;
import static dev.binnacle.server.threads.Clients.callbackOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A whole member with all its threads and its database. */
final class MemberRaces {
    void a_member_serves_in_order_stops_at_once_and_starts_with_all_that_it_has_acknowledged(Path folder)
            throws ConfigException {
        MemberConfig config = ConfigLoader.load(Map.of("data-dir", folder.toString()), Map.of())
                .config();
        MemberFiles<DurableBackend> files = LogInMemory.besideFilesOf(config);
        SocketlessEnvironment first = new SocketlessEnvironment(config, files);
        Member<?> member = StoreApplication.start(config, first, new Member.Listener() {});
        MemberApi api = await("the start", first.api);
        List<Long> watched = new CopyOnWriteArrayList<>();

        var watcher = Clients.onNewThread(() -> watchFromTheBeginning(api, watched));
        var other = Clients.onNewThread(() -> writeAndRead(api));
        writeAndRead(api);
        await("the other client", other);
        await("the watcher", watcher);
        CompletableFuture<StoreResponse> duringStop = put(api);
        stop(member);

        assertThat(duringStop).as("a write that meets the stop is answered").isDone();
        assertThat(watched).isIn(List.of(2L, 3L), List.of(2L, 3L, 4L));
        long acknowledged = duringStop.isCompletedExceptionally() ? 3 : 4;
        SocketlessEnvironment second = new SocketlessEnvironment(config, files);
        Member<?> restarted = StoreApplication.start(config, second, new Member.Listener() {});
        View view = read(await("the restart", second.api));
        assertThat(view.revision()).isBetween(Math.max(acknowledged, watched.getLast()), 4L);
        stop(restarted);
    }

    private static void writeAndRead(MemberApi api) {
        long revision = await("the response", put(api)).revision();
        assertThat(read(api).revision()).as("a read after a write").isGreaterThanOrEqualTo(revision);
    }

    private static void watchFromTheBeginning(MemberApi api, List<Long> revisions) {
        CompletableFuture<Boolean> hasBoth = new CompletableFuture<>();
        var stream = api.openWatchStream(response -> {
            if (response instanceof WatchResponse.Events events) {
                events.events().forEach(each -> revisions.add(each.event().kv().modRevision()));
            }
            if (revisions.size() >= 2) {
                hasBoth.complete(true);
            }
            return true;
        });
        stream.request(
                new WatchRequest.Create(0, KeyRange.all(), 1, new WatchRequest.Options(false, false, false, false)));
        await("the second event", hasBoth);
    }

    private static CompletableFuture<StoreResponse> put(MemberApi api) {
        CompletableFuture<StoreResponse> response = new CompletableFuture<>();
        api.replicator().replicate(CommandCodec.encode(Clients.putOf("value")), callbackOf(response));
        return response;
    }

    private static View read(MemberApi api) {
        CompletableFuture<View> view = new CompletableFuture<>();
        api.linearizableView(callbackOf(view));
        return await("the answer to the read", view);
    }

    private static void stop(Member<?> member) {
        member.stop();
        assertThat(await("the end of the member", member.termination()).reason())
                .isEqualTo("asked to stop");
    }
}
