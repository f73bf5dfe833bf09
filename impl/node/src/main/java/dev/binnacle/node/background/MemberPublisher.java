package dev.binnacle.node.background;

import dev.binnacle.node.storage.StoreObserver;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.RequestFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicates the name and client URLs of this member. Tries again until it succeeds. */
public final class MemberPublisher implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPublisher.class);
    private static final long RETRY_NS = 250_000_000L;

    private final byte[] command;
    private final CommandReplicator replicator;
    private final CompletableFuture<Boolean> published = new CompletableFuture<>();
    private volatile boolean isPending;
    private long nextNs;

    public MemberPublisher(Command.PublishMember command, CommandReplicator replicator) {
        this.command = CommandCodec.encode(command);
        this.replicator = replicator;
    }

    /** Completes when the cluster knows this member. */
    public CompletionStage<Boolean> published() {
        return published;
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + RETRY_NS;
        if (!isPending && !published.isDone()) {
            isPending = true;
            replicator.replicate(command, this::onResult);
        }
    }

    private void onResult(@Nullable StoreResponse response, @Nullable RequestFailure failure) {
        if (failure == null) {
            LOG.info("published local member to cluster through raft");
            published.complete(true);
        } else if (failure != RequestFailure.STOPPED) {
            LOG.atWarn().addKeyValue("cause", failure).log("failed to publish local member to cluster through raft");
            isPending = false;
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return published.isDone() ? nowNs + NEVER_NS : nextNs;
    }
}
