package dev.binnacle.replication;

import dev.binnacle.replication.Steps.FirstStep;
import dev.binnacle.replication.Steps.Step;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.healing.ClientWrites;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Stake;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.Own;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.serving.Survey;
import dev.binnacle.replication.serving.Verdict;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.members.RestoreClock;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReopeningNeededException;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The life of a member: it opens its files, carries out the {@link Verdict} of a survey, and runs a {@link MemberRun}.
 * If it loses data, it gets a new generation from the leader and runs again on empty files. All of that happens on one
 * worker, which never waits for another thread; the public methods may be called on any thread.
 */
public final class Member<D extends DurableState> {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NAME_TIMEOUT = Duration.ofSeconds(30);

    /** A healing that the leader grants within this time needs no advice in the log. */
    private static final Duration QUIET_HEALING = Duration.ofSeconds(5);

    /** Former peers that run call every 100 ms. The rest of the start of a process takes longer than this. */
    private static final Duration LISTENING = Duration.ofMillis(150);

    /** Only opening the files shows whether damage inside them has passed. Each time, the delay doubles. */
    private static final Duration REOPEN_DELAY_MIN = Duration.ofSeconds(10);

    private static final Duration REOPEN_DELAY_MAX = Duration.ofHours(1);

    private final ReplicaConfig config;
    private final ReplicaEnvironment<D> environment;
    private final Application<D> application;
    private final Listener listener;
    private final Clock clock;
    private final Worker worker;
    private final StorageOpener<D> opener;
    private final InitialData data;
    private final PeerAddresses addresses;
    private final Steps steps;
    private final WaitingPorts ports;
    private final Callers callers = new Callers();
    private final CompletableFuture<Termination> termination = new CompletableFuture<>();

    // owned by the worker
    private @Nullable MemberRun run;
    private @Nullable Survey survey;
    private FirstStep onServe = () -> {}; // the next step of a run, which needs a verdict
    private CompletionStage<?> closed = CompletableFuture.completedFuture(null); // all that it has left
    private long leftNs;
    private long runningId; // of the data dir of the newest run; 0 if there was none
    private Duration reopenDelay = REOPEN_DELAY_MIN;
    private boolean isFollowing; // while this survivor runs with the data that is still to be rescued
    private @Nullable DataLostException conflict; // why that would cost it data
    private boolean isForceDue;
    private boolean hasStarted;
    private boolean hasEnded;

    /** Called on the member's worker. */
    public interface Listener {
        /**
         * The ports are open, and calls are about to be accepted.
         *
         * @param isRejoining whether the member has data, and the other members can serve without it
         */
        default void onStarted(boolean isRejoining) {}

        /** The member accepts calls. */
        default void onReady() {}
    }

    private Member(
            ReplicaConfig config, ReplicaEnvironment<D> environment, Application<D> application, Listener listener) {
        this.config = config;
        this.environment = environment;
        this.application = application;
        this.listener = listener;
        this.clock = environment.clock();
        this.worker = new Worker(
                environment.scheduler().newExecutor("member"), failure -> end(Termination.ofFailure(failure), false));
        this.opener = new StorageOpener<>(config, environment.files(), environment.random(), clock::wallTimeMs);
        this.data = environment.initialData();
        this.addresses = environment.network().addresses();
        this.isForceDue = config.storage().forcesNewCluster();
        Consumer<Throwable> onFailure = failure -> healOrEnd(Termination.ofStart(failure), false);
        this.steps = new Steps(worker, clock, () -> run != null, opener::explain, onFailure);
        this.ports = new WaitingPorts(application, environment);
    }

    /** Returns at once. If the member cannot start, {@link #termination} says why. */
    public static <D extends DurableState> Member<D> start(
            ReplicaConfig config, ReplicaEnvironment<D> environment, Application<D> application, Listener listener) {
        Member<D> member = new Member<>(config, environment, application, listener);
        member.worker.execute(() -> member.steps.attempt(member::checkForce));
        return member;
    }

    /** Completes when the member has stopped and closed its files. The reason is in the log. */
    public CompletionStage<Termination> termination() {
        return termination;
    }

    /** Transfers leadership while all clients are still served, and lets their calls end. */
    public void stop() {
        worker.execute(() -> end(Termination.ASKED_TO_STOP, true));
    }

    /** Stops without transferring leadership, and cancels the calls in progress. */
    public void stopNow() {
        worker.execute(() -> end(Termination.ASKED_TO_STOP, false));
    }

    /**
     * Ends what the member does now: its steps, its survey, its ports and its run. Completes when all is closed.
     *
     * @param isGraceful whether a running member transfers leadership first, and lets its calls end
     */
    private CompletionStage<?> leave(boolean isGraceful) {
        MemberRun left = run;
        run = null;
        leftNs = clock.nowNs();
        steps.cancel();
        if (survey != null) {
            survey.close();
            survey = null;
        }
        CompletionStage<?> waiting = ports.close();
        closed = closed.thenCompose(done -> waiting)
                .thenCompose(
                        done -> left == null ? CompletableFuture.completedFuture(null) : left.stop(worker, isGraceful));
        return closed;
    }

    private void leaveFor(FirstStep next) {
        steps.then(leave(false), done -> next.run());
    }

    // ---- from the files to a situation

    private void openAgain() {
        leaveFor(this::checkForce);
    }

    private void checkForce() throws IOException, StartException {
        opener.setForcesNewCluster(false);
        if (!isForceDue) {
            open();
            return;
        }
        environment.files().prepare(); // the files of etcd get their record only now
        Findings files = opener.read();
        boolean isAlone = files.record() != null && files.record().peerUrls().isEmpty();
        LogPosition position = isAlone || files.action(false) != Action.OPEN
                ? null
                : opener.open().map(storage -> positionOf(storage, false)).orElse(null);
        decide(Situation.forced(own(config, files), position));
    }

    /** Closes the files. A survivor reads all its data, and so finds damage before the others give way. */
    private LogPosition positionOf(MemberStorage<D> storage, boolean isSurvivor) {
        try (storage) {
            var _ = isSurvivor ? storage.backend().contentHash() : 0;
            var unserved = application.open(storage.backend(), new MetricFactory(new PrometheusRegistry()));
            return ClientWrites.positionOf(storage, unserved.machine(), environment.lineageFile());
        }
    }

    private void open() throws IOException, StartException {
        if (config.storage().forcesNewCluster() && data.isRescueDue(opener.look(), clock.wallTimeMs())) {
            throw new StartException(
                    "--initial-restore=member:NAME and --force-new-cluster exclude each other; give one of them");
        }
        data.resumeRescue();
        MemberStorage<D> storage = opener.open().orElse(null);
        Rescue rescue = data.rescue().orElse(null);
        InitialState stored = storage == null ? opener.storedIdentity(addresses).orElse(null) : null;
        if (stored != null) {
            run(opener.create(stored));
        } else if (storage == null) {
            steps.then(environment.network().discoverMembers(), this::findCluster);
        } else if (rescue == null) {
            run(storage);
        } else if (!rescue.isOutdated(storage.dataDir().restoredAtMs(), storage.term(), clock.wallTimeMs())) {
            LOG.info("--initial-restore has no effect, because this data was restored after the time that it names");
            isFollowing = false;
            run(storage);
        } else if (isFollowing) {
            run(storage);
        } else {
            LogPosition position = positionOf(
                    storage, rescue.survivorName().equals(config.cluster().memberName()));
            awaitName(config, clock.nowNs(), own -> decide(Situation.rescued(own, position, conflict)));
        }
    }

    private void findCluster(ReplicaConfig found) throws IOException, StartException {
        if (found.cluster().state() == ClusterState.AUTO) {
            opener.reserveId(found.cluster().otherUrls());
        }
        awaitName(found, clock.nowNs(), own -> decide(Situation.withoutEntries(own)));
    }

    private void awaitName(ReplicaConfig flags, long sinceNs, Step<Own> next) throws IOException, StartException {
        Own own = own(flags, opener.read());
        Optional<String> missing = own.missingName(clock.nowNs() - sinceNs >= NAME_TIMEOUT.toNanos());
        if (missing.isPresent()) {
            ports.tell(missing.get(), Level.WARN);
            steps.soon(() -> awaitName(flags, sinceNs, next));
        } else {
            next.run(own);
        }
    }

    private Own own(ReplicaConfig flags, Findings files) {
        return new Own(flags, files, addresses, data, clock);
    }

    // ---- from a situation to an action

    /** For a member that does not run. */
    private void decide(Situation situation) {
        watchFiles(situation, situation.own().files, clock.nowNs() + reopenDelay.toNanos());
        survey(() -> situation).beginRound();
    }

    /** A majority runs, so a flag has no effect for now. Or the majority that a lone member has waited for is gone. */
    private void serveWithFiles(Verdict verdict) {
        if (verdict.situation().order() == Order.FORCE) {
            LOG.warn("{}", verdict.explanation());
        }
        isForceDue = false;
        isFollowing = verdict.situation().order() == Order.SURVIVE;
        openAgain();
    }

    private Survey survey(Supplier<Situation> situation) {
        Consumer<Verdict> actor = verdict -> steps.attempt(() -> act(verdict));
        survey = new Survey(situation, callers, environment.network()::openPeerClient, worker, actor);
        return survey;
    }

    private void act(Verdict verdict) throws IOException, StartException {
        Situation situation = verdict.situation();
        switch (verdict.action()) {
            case SERVE, DISMISS -> {
                if (run == null) {
                    serveWithFiles(verdict);
                    return;
                }
                run.gate.dismiss(verdict.dismissedIds());
                FirstStep next = onServe;
                onServe = () -> {};
                next.run();
            }
            case WAIT, YIELD -> await(verdict);
            case FOUND, JOIN -> begin(verdict);
            case HEAL -> askForData(verdict);
            case SET_ASIDE -> setAside(verdict);
            case FORCE -> {
                opener.setForcesNewCluster(true);
                leaveFor(this::open);
            }
            case STOP ->
                leaveFor(() -> {
                    LOG.error("{}", verdict.explanation());
                    opener.note(Note.RIVAL, verdict.witness().toString());
                    openAgain();
                });
            case REOPEN -> {
                LOG.warn("the members that it has relied on have changed or are off, so this member begins again");
                isFollowing &= situation.hasLost();
                callers.add(verdict.witnesses());
                openAgain();
            }
            case EXIT -> {
                if (!situation.hasLost()) {
                    throw new StartException(verdict.explanation());
                }
                Termination.Kind kind = hasStarted ? Termination.Kind.FAILED_RUN : Termination.Kind.FAILED_START;
                end(new Termination(kind, verdict.explanation(), situation.loss()), false);
            }
            default -> throw new IllegalStateException("no survey ends with " + verdict.action());
        }
    }

    private void await(Verdict verdict) throws StartException {
        if (run == null) {
            ports.answerPeers(verdict, callers);
            ports.tell(verdict.explanation(), verdict.action() == Action.WAIT ? Level.WARN : Level.ERROR);

            return;
        }
        leaveFor(() -> {
            if (verdict.action() == Action.YIELD) {
                opener.note(Note.DOUBTED, "yes");
            }
            ports.tell(verdict.explanation(), Level.ERROR);
            callers.add(verdict.witnesses());
            decide(verdict.situation());
        });
    }

    private void begin(Verdict verdict) throws StartException {
        InitialState state = verdict.state();
        if (verdict.restores()) {
            ports.answerPeers(verdict, callers);
            ports.tell(verdict.explanation(), Level.WARN);
            if (verdict.restore()) {
                leaveFor(this::open);
            }
        } else if (verdict.situation().stake() == Stake.REMOVED) {
            LOG.info("this member was added again; it sets its former files aside, and joins under its new id");
            leaveFor(() -> run(opener.replace(state, 0)));
        } else {
            LOG.info("this member is {} cluster", verdict.action() == Action.FOUND ? "founding a new" : "joining its");
            leaveFor(() -> run(opener.create(state)));
        }
    }

    /** A lone member stops first, so that no client can write any more, and keeps a write that has come just before. */
    private void setAside(Verdict verdict) {
        MemberRun lone = run;
        callers.add(verdict.witnesses());
        leaveFor(() -> {
            if (lone == null) {
                data.setAsideForRescue();
                leaveFor(this::open);
            } else if (lone.admission.hasWrites()) {
                openAgain();
            } else {
                startEmpty(verdict.explanation());
            }
        });
    }

    private void startEmpty(String finding) throws IOException, StartException {
        LOG.warn("{}; no client has written to this member, so it looks for its cluster again", finding);
        opener.setAside(0, 0, config.cluster().otherUrls());
        openAgain();
    }

    /** A volume may be mounted late or come back, and an operator may restore or empty the data dir meanwhile. */
    private void watchFiles(Situation situation, Findings before, long reopenNs) {
        DataLostException loss = situation.hasLost() ? situation.loss() : null;
        // The other members object to the data dir of the last run, or to an empty one.
        long formerId = loss == null || loss.isOfFiles() || runningId == 0
                ? situation.own().files.id()
                : runningId;
        steps.soon(() -> {
            Findings now = opener.look();
            boolean mayBeBack = loss != null && loss.isOfFiles();
            // Opening the files ends the survey. A generation that the leader is about to grant would be lost.
            boolean isAwaited = survey != null && survey.awaitsGeneration(reopenNs);
            boolean isDue = loss != null && clock.nowNs() - reopenNs >= 0 && !isAwaited;
            boolean isUsable = loss == null ? now.action(false) != Action.TRY_AGAIN : now.canStart();
            if (isUsable && (now.id() != formerId || (mayBeBack && (isDue || !now.equals(before))))) {
                LOG.info("the files of this member may be usable again, so it opens them");
                reopenDelay = Collections.min(List.of(reopenDelay.multipliedBy(isDue ? 2 : 1), REOPEN_DELAY_MAX));
                openAgain();
            } else {
                watchFiles(situation, now, reopenNs);
            }
        });
    }

    // ---- a run

    private void run(MemberStorage<D> found) throws IOException, StartException {
        // A term from the clock would date the data of a following survivor after the order, and so end its rescue.
        long term = found.backend().needsUnusedTerm() && !isFollowing ? RestoreClock.termAt(clock.wallTimeMs()) : 0;
        MemberStorage<D> storage = opener.prepareRun(found, isFollowing ? 0 : data.rescuedAtMs(), term);
        isForceDue = false; // in a later run, the flag would remove the members added since
        opener.setForcesNewCluster(false);
        runningId = storage.dataDir().id();
        MemberRun started = MemberRun.assemble(config, environment, application, storage);
        run = started;
        steps.then(started.failure(), this::onNodeFailure);
        Own own = own(config, Findings.of(storage.dataDir(), storage.identity()));
        Supplier<Situation> lone = isFollowing ? null : started.asLoneMember(own, storage, callers);
        onServe = () -> steps.then(started.prepare(), done -> steps.then(started.connect(), any -> lead(started)));
        act(Verdict.ofFiles(lone == null ? Situation.of(own, Stake.SHARED) : lone.get()));
        if (isFollowing) {
            started.keepClientWrites();
            LOG.warn("the other members still serve, so this survivor runs with them until they have"
                    + " --initial-restore too, or have stopped");
            survey(() -> Situation.of(own, Stake.FOLLOWING)).beginRound();
        } else if (lone != null && run != null) {
            survey(lone);
        }
    }

    /** The peer port is open by now. So of two lone members that start together, at least one finds the other. */
    private void lead(MemberRun started) throws IOException, StartException {
        CompletableFuture<?> listened = worker.sleep(survey == null ? Duration.ZERO : LISTENING);
        unlessRivalled(() -> {
            started.start();
            if (!hasStarted) {
                hasStarted = true;
                listener.onStarted(started.isRejoining());
            }
            var published = listened.thenCompose(done -> worker.await(started.ready(), PUBLISH_TIMEOUT));
            steps.then(published, isPublished -> serve(started, isPublished));
        });
    }

    /**
     * A member without a leader accepts calls after some seconds, too: serializable reads and snapshots need no quorum.
     * One that has still to receive the data of its cluster does not.
     */
    private void serve(MemberRun started, boolean isPublished) {
        if (!isPublished && !started.isHealing()) {
            LOG.warn("timed out waiting for the cluster: until it has a leader, this member serves only serializable"
                    + " reads and snapshots");
        }
        var ready = started.mayServeWithoutLeader() ? CompletableFuture.completedFuture(true) : started.ready();
        FirstStep accept = () -> {
            started.acceptCalls();
            LOG.info("ready to serve client requests");
            listener.onReady();
        };
        steps.then(ready, done -> unlessRivalled(accept));
    }

    /** A lone member needs a round that begins now. */
    private void unlessRivalled(FirstStep next) throws IOException, StartException {
        if (survey == null || isFollowing) {
            next.run();
        } else {
            onServe = next;
            survey.beginRound();
        }
    }

    // ---- healing

    private void onNodeFailure(Termination reason) {
        if (reason.cause() instanceof ReopeningNeededException) {
            LOG.warn("{}", reason.reason());
            openAgain();
        } else if (reason.isRemoval() && isFollowing) {
            stopFollowing(new DataLostException("the other members have removed it from their cluster"));
        } else if (reason.isRemoval() && config.cluster().state() == ClusterState.AUTO) {
            // A supervisor would only start it again, so it waits until it is added again.
            steps.then(leave(true), done -> decide(Situation.of(own(config, opener.read()), Stake.REMOVED)));
        } else {
            healOrEnd(reason, true);
        }
    }

    private void healOrEnd(Termination reason, boolean isGraceful) {
        DataLostException loss = DataLostException.of(reason.cause()).orElse(null);
        if (loss == null) {
            end(reason, isGraceful);
        } else if (isFollowing && run != null) {
            stopFollowing(loss);
        } else {
            leaveFor(() -> heal(loss));
        }
    }

    private void stopFollowing(DataLostException loss) {
        isFollowing = false;
        conflict = loss;
        openAgain();
    }

    private void heal(DataLostException loss) throws IOException, StartException {
        if (loss.action() == Action.SET_ASIDE) {
            startEmpty(String.valueOf(loss.getMessage()));
        } else if (loss.action() == Action.STOP) {
            ports.tell(String.valueOf(loss.getMessage()), Level.ERROR);
        } else {
            Situation lost = Situation.lost(own(config, opener.read()), loss);
            if (Verdict.ofFiles(lost).action() == Action.HEAL) {
                LOG.warn("{}; this member has lost data, and asks the other members for it", loss.getMessage());
            }
            decide(lost);
        }
    }

    /** The member changes no file until the leader has given it a new generation. */
    private void askForData(Verdict verdict) throws StartException {
        if (!verdict.situation().hasLost()) {
            throw new DataLostException(Action.HEAL, verdict.explanation(), List.of(verdict.witness()));
        }
        ports.tell(verdict.explanation(), clock.nowNs() - leftNs < QUIET_HEALING.toNanos() ? Level.DEBUG : Level.ERROR);
        long lostId = verdict.situation().own().files.id();
        Objects.requireNonNull(survey)
                .askForGeneration(verdict, (state, generation) -> leaveFor(() -> replace(lostId, state, generation)));
    }

    private void replace(long lostId, InitialState state, int generation) throws IOException, StartException {
        Findings now = opener.read();
        // An operator may have restored the data dir, or mounted another one, since the last look.
        if (now.id() != lostId && now.canStart()) {
            openAgain();
        } else {
            reopenDelay = REOPEN_DELAY_MIN;
            steps.attempt(() -> run(opener.replace(state, generation)));
        }
    }

    private void end(Termination reason, boolean isGraceful) {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        reason.logTo(LOG);
        var _ = leave(isGraceful).whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.error("cannot stop in order", failure);
            }
            worker.shutDown();
            termination.complete(reason);
        });
    }
}
