package dev.binnacle.node.membership;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.RequestFailure;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicates the name and client URLs of this member, until it succeeds. */
final class MemberPublisher implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPublisher.class);
    static final Duration RETRY = Duration.ofMillis(250);

    private final byte[] command;
    private final CommandReplicator replicator;
    private final BooleanSupplier isHealing;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private volatile boolean isPending;
    private volatile boolean isPublished;
    private long appliedTerm;

    MemberPublisher(Command.PublishMember command, CommandReplicator replicator, BooleanSupplier isHealing) {
        this.command = CommandCodec.encode(command);
        this.replicator = replicator;
        this.isHealing = isHealing;
    }

    /** Completes when the cluster knows this member and has decided its version, and the member has all its data. */
    CompletionStage<Boolean> ready() {
        return ready;
    }

    /** The snapshot may contain the command, and no response comes for it then. */
    @Override
    public void snapshotInstalled(View view) {
        isPending = false;
        publish();
    }

    @Override
    public void published(View view, long newAppliedTerm) {
        if (newAppliedTerm != appliedTerm) {
            appliedTerm = newAppliedTerm;
            isPending = false; // the former leader may have lost the command
        }
        if (isPublished && !ready.isDone() && !view.clusterVersion().isEmpty() && !isHealing.getAsBoolean()) {
            ready.complete(true);
        }
    }

    /** Returns whether it must be called again. */
    boolean publish() {
        if (!isPending && !isPublished) {
            isPending = true;
            replicator.replicate(command, this::onResult);
        }
        return !isPublished;
    }

    private void onResult(@Nullable StoreResponse response, @Nullable RequestFailure failure) {
        if (isPublished || failure == RequestFailure.STOPPED) {
            return;
        }
        if (failure == null) {
            LOG.info("published local member to cluster through raft");
            isPublished = true;
        } else {
            LOG.atWarn().addKeyValue("cause", failure).log("failed to publish local member to cluster through raft");
            isPending = false;
        }
    }
}
