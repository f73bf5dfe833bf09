package dev.binnacle.replication.membership;

import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicates the name and client URLs of this member, until it succeeds. */
final class MemberPublisher implements ApplyObserver {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPublisher.class);
    static final Duration RETRY = Duration.ofMillis(250);

    private final Consumer<ResponseCallback<Boolean>> proposer;
    private final BooleanSupplier canServe;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private volatile boolean isPending;
    private volatile boolean isPublished;
    private long appliedTerm;

    MemberPublisher(Consumer<ResponseCallback<Boolean>> proposer, BooleanSupplier canServe) {
        this.proposer = proposer;
        this.canServe = canServe;
    }

    /** Completes when the cluster knows this member, and it can serve. */
    CompletionStage<Boolean> ready() {
        return ready;
    }

    /** The snapshot may contain the command, and no response comes for it then. */
    @Override
    public void snapshotInstalled(AppliedState applied) {
        isPending = false;
        publish();
    }

    @Override
    public void published(AppliedState applied) {
        if (applied.term() != appliedTerm) {
            appliedTerm = applied.term();
            isPending = false; // the former leader may have lost the command
        }
        if (isPublished && !ready.isDone() && canServe.getAsBoolean()) {
            ready.complete(true);
        }
    }

    /** Returns whether it must be called again. */
    boolean publish() {
        if (!isPending && !isPublished) {
            isPending = true;
            proposer.accept(this::onResult);
        }
        return !isPublished;
    }

    private void onResult(@Nullable Boolean isApplied, @Nullable RequestFailure failure) {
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
