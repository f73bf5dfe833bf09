package dev.binnacle.replication;

import dev.binnacle.replication.Steps.FirstStep;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.Survey;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a run from its assembly to its first call. If the member has reason to ask its peers, it neither leads nor
 * accepts calls before a new round has allowed that. Owned by the worker of the member.
 */
final class RunStart {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(5);

    /** Former peers that run call every 100 ms. The rest of the start of a process takes longer than this. */
    private static final Duration LISTENING = Duration.ofMillis(150);

    private final MemberRun run;
    private final Steps steps;
    private final Worker worker;
    private final Member.Listener listener;
    private final Consumer<Boolean> onStarted;
    private @Nullable Survey survey;
    private FirstStep onPermission;

    /** @param onStarted stands for {@link Member.Listener#onStarted}, which only the first run of a member reports */
    RunStart(MemberRun run, Steps steps, Worker worker, Member.Listener listener, Consumer<Boolean> onStarted) {
        this.onStarted = onStarted;
        this.run = run;
        this.steps = steps;
        this.worker = worker;
        this.listener = listener;
        this.onPermission = () -> steps.then(run.prepare(), _ -> steps.then(run.connect(), _ -> lead()));
    }

    /** The further steps need the permission of this survey. */
    void heed(Survey asking) {
        survey = asking;
    }

    /** A verdict lets the member serve. */
    void onPermission() throws IOException, StartException {
        FirstStep next = onPermission;
        onPermission = () -> {};
        next.run();
    }

    /** The peer port is open by now. So of two lone members that start together, at least one finds the other. */
    private void lead() throws IOException, StartException {
        CompletableFuture<?> listened = worker.sleep(survey == null ? Duration.ZERO : LISTENING);
        withPermission(() -> {
            run.start();
            onStarted.accept(run.isRejoining());
            var published = listened.thenCompose(_ -> worker.await(run.ready(), PUBLISH_TIMEOUT));
            steps.then(published, this::serve);
        });
    }

    /**
     * A member without a leader accepts calls after some seconds, too: serializable reads and snapshots need no quorum.
     * One that has still to receive the data of its cluster does not, nor does one that has nothing to show.
     */
    private void serve(boolean isPublished) {
        boolean isWhole = run.mayServeWithoutLeader();
        if (!isPublished && !run.isHealing()) {
            LOG.warn(
                    "timed out waiting for the cluster: until it has a leader, this member serves {}",
                    run.hasAnythingToShow() ? "only serializable reads and snapshots" : "nothing, because it is empty");
        }
        if (isWhole && !run.hasAnythingToShow()) {
            listener.onAwaitingFirstLeader();
        }
        var ready = isWhole && run.hasAnythingToShow() ? CompletableFuture.completedFuture(true) : run.ready();
        FirstStep accept = () -> {
            run.acceptCalls();
            LOG.info("ready to serve client requests");
            listener.onReady();
        };
        steps.then(ready, _ -> withPermission(accept));
    }

    private void withPermission(FirstStep next) throws IOException, StartException {
        if (survey == null) {
            next.run();
        } else {
            onPermission = next;
            survey.beginRound();
        }
    }
}
