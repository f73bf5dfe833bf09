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
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.LocalFacts;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private static final Duration NAME_TIMEOUT = Duration.ofSeconds(30);

    /** A healing that the leader grants within this time needs no advice in the log. */
    private static final Duration QUIET_HEALING = Duration.ofSeconds(5);

    private static final int WARNING_COUNT_MAX = 16;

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
    private final FileWatch fileWatch;
    private final Callers callers = new Callers();
    private final CompletableFuture<Termination> termination = new CompletableFuture<>();

    // owned by the worker
    private final Set<String> warnings = new HashSet<>();
    private Phase phase = Phase.Idle.OPENING;
    private Recovery recovery;
    private @Nullable DataLostException conflict; // why the survivor would lose data if it followed the others
    private CompletionStage<?> closed = CompletableFuture.completedFuture(null); // all that it has left
    private long leftNs;
    private boolean hasStarted;

    /** What the member does now. */
    private sealed interface Phase {
        enum Idle implements Phase {
            /** It closes, reads or changes its files. */
            OPENING,
            ENDED
        }

        /** It does not run, and asks its peers. */
        record Asking(Survey survey) implements Phase {}

        /** Its survey has a first round only when the member has reason to ask. */
        record Running(MemberRun run, RunStart start, Survey survey) implements Phase {}
    }

    /** How far the recovery is that the flags ask for. It outlasts the phases. */
    private enum Recovery {
        NONE,
        /** {@code --force-new-cluster} has neither acted nor been ignored yet. */
        FORCE_DUE,
        /** This survivor runs with the data that is still to be rescued. */
        FOLLOWING
    }

    /** Called on the member's worker. */
    public interface Listener {
        /**
         * The ports are open, and calls are about to be accepted.
         *
         * @param isRejoining whether the member has data, and the other members can serve without it
         */
        default void onStarted(boolean isRejoining) {}

        /** The start is over, but the member is empty, and accepts no calls before its cluster has had a leader. */
        default void onAwaitingFirstLeader() {}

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
        this.recovery = config.storage().forcesNewCluster() ? Recovery.FORCE_DUE : Recovery.NONE;
        Consumer<Throwable> onFailure = failure -> healOrEnd(Termination.ofStart(failure), false);
        this.steps = new Steps(worker, clock, () -> phase instanceof Phase.Running, opener::explain, onFailure);
        this.ports = new WaitingPorts(application, environment, callers);
        this.fileWatch = new FileWatch(opener, steps, clock, this::openAgain);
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
        Phase left = phase;
        phase = Phase.Idle.OPENING;
        leftNs = clock.nowNs();
        steps.cancel();
        switch (left) {
            case Phase.Asking asking -> asking.survey.close();
            case Phase.Running running -> running.survey.close();
            case Phase.Idle _ -> {}
        }
        CompletionStage<?> waiting = ports.close();
        closed = closed.thenCompose(done -> waiting)
                .thenCompose(done -> left instanceof Phase.Running running
                        ? running.run.stop(worker, isGraceful)
                        : CompletableFuture.completedFuture(null));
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
        if (recovery != Recovery.FORCE_DUE) {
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
            recovery = Recovery.NONE;
            run(storage);
        } else if (recovery == Recovery.FOLLOWING) {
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

    private void awaitName(ReplicaConfig flags, long sinceNs, Step<LocalFacts> next)
            throws IOException, StartException {
        LocalFacts own = own(flags, opener.read());
        Optional<String> missing = own.missingName(clock.nowNs() - sinceNs >= NAME_TIMEOUT.toNanos());
        if (missing.isPresent()) {
            ports.tell(missing.get(), Level.WARN, own.answerOnHold(null));
            steps.soon(() -> awaitName(flags, sinceNs, next));
        } else {
            next.run(own);
        }
    }

    private LocalFacts own(ReplicaConfig flags, Findings files) {
        return new LocalFacts(flags, files, addresses, data, clock);
    }

    // ---- from a situation to an action

    /** For a member that does not run. */
    private void decide(Situation situation) {
        Survey survey = survey(() -> situation);
        phase = new Phase.Asking(survey);
        fileWatch.begin(situation, survey);
        survey.beginRound();
    }

    /** A majority runs, so a flag has no effect for now. Or the store beside which the member has waited is gone. */
    private void serveWithFiles(Verdict verdict) throws IOException, StartException {
        Intent intent = verdict.situation().intent();
        if (intent == Intent.FORCE) {
            LOG.warn("{}", verdict.explanation());
        }
        if (verdict.situation().state() == MemberState.ORDER_UNCONFIRMED) {
            opener.amend(verdict.situation().own().files.id(), record -> record.with(Note.OUTVOTED_BY, false));
        }
        recovery = intent == Intent.SURVIVE ? Recovery.FOLLOWING : Recovery.NONE;
        openAgain();
    }

    private Survey survey(Supplier<Situation> situation) {
        Consumer<Verdict> actor = verdict -> steps.attempt(() -> act(verdict));
        return new Survey(situation, callers, environment.network()::openPeerClient, worker, actor);
    }

    private void act(Verdict verdict) throws IOException, StartException {
        Situation situation = verdict.situation();
        switch (verdict.action()) {
            case SERVE, WARN -> serve(verdict);
            case WAIT -> await(verdict);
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
                recovery = situation.state() == MemberState.FOLLOWING ? Recovery.NONE : recovery;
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

    private void serve(Verdict verdict) throws IOException, StartException {
        if (verdict.action() == Action.WARN
                && warnings.size() < WARNING_COUNT_MAX
                && warnings.add(verdict.explanation())) {
            LOG.warn("{}", verdict.explanation());
        }
        if (phase instanceof Phase.Running running) {
            running.start.onPermission();
        } else {
            serveWithFiles(verdict);
        }
    }

    /** A member that runs stops first. Its situation is that after the last write. */
    private void await(Verdict verdict) throws IOException, StartException {
        if (phase instanceof Phase.Running running) {
            leaveFor(() -> {
                announceWait(verdict);
                callers.add(verdict.witnesses());
                Situation last = running.survey.situation();
                decide(verdict.formerMajority().isEmpty() ? last : last.with(opener.read()));
            });
        } else {
            announceWait(verdict);
        }
    }

    private void announceWait(Verdict verdict) throws IOException, StartException {
        if (!verdict.formerMajority().isEmpty()) {
            opener.amend(verdict.situation().own().files.id(), record -> record.outvotedBy(verdict.formerMajority()));
        }
        Level level = verdict.isBesideOtherStore() ? Level.ERROR : Level.WARN;
        ports.tell(verdict.explanation(), level, verdict.answerToPeers());
    }

    private void begin(Verdict verdict) throws StartException {
        InitialState state = verdict.state();
        if (verdict.restores()) {
            ports.tell(verdict.explanation(), Level.WARN, verdict.answerToPeers());
            if (verdict.restore()) {
                leaveFor(this::open);
            }
        } else if (verdict.situation().state() == MemberState.REMOVED) {
            LOG.info("this member was added again; it sets its former files aside, and joins under its new id");
            leaveFor(() -> run(opener.replace(state, 0)));
        } else {
            LOG.info("this member is {} cluster", verdict.action() == Action.FOUND ? "founding a new" : "joining its");
            leaveFor(() -> run(opener.create(state)));
        }
    }

    /** A member stops first, so that no client can write any more, and keeps a write that has come just before. */
    private void setAside(Verdict verdict) {
        callers.add(verdict.witnesses());
        leaveFor(() -> {
            if (verdict.situation().awaitsRescue()) {
                data.setAsideForRescue();
                leaveFor(this::open);
            } else if (opener.open()
                    .filter(storage -> positionOf(storage, false).lastWriteIndex() > 0)
                    .isPresent()) {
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

    // ---- a run

    private void run(MemberStorage<D> found) throws IOException, StartException {
        boolean isFollowing = recovery == Recovery.FOLLOWING;
        // A term from the clock would date the data of a following survivor after the order, and so end its rescue.
        long term = found.backend().needsUnusedTerm() && !isFollowing ? RestoreClock.termAt(clock.wallTimeMs()) : 0;
        MemberStorage<D> storage = opener.prepareRun(found, isFollowing ? 0 : data.rescuedAtMs(), term);
        recovery =
                isFollowing ? recovery : Recovery.NONE; // in a later run, a force would remove the members added since
        opener.setForcesNewCluster(false);
        fileWatch.onRun(storage.dataDir().id());
        MemberRun run = MemberRun.assemble(config, environment, application, storage);
        LocalFacts own = own(config, Findings.of(storage.dataDir(), storage.identity()));
        Survey survey = survey(
                isFollowing ? () -> Situation.of(own, MemberState.FOLLOWING) : run.situation(own, storage, callers));
        RunStart start = new RunStart(run, steps, worker, listener, this::onStarted);
        phase = new Phase.Running(run, start, survey);
        steps.then(run.failure(), this::onNodeFailure);
        if (isFollowing) {
            run.keepClientWrites();
            LOG.warn("the other members still serve, so this survivor runs with them until they have"
                    + " --initial-restore too, or have stopped");
            start.onPermission();
            survey.beginRound();
            return;
        } else if (survey.situation().isLone()) {
            start.heed(survey);
        } else {
            steps.then(run.firstRefusal(), _ -> {
                start.heed(survey);
                survey.beginRound();
            });
        }
        act(Verdict.ofFiles(survey.situation()));
    }

    private void onStarted(boolean isRejoining) {
        if (!hasStarted) {
            hasStarted = true;
            listener.onStarted(isRejoining);
        }
    }

    // ---- healing

    private void onNodeFailure(Termination reason) {
        if (reason.cause() instanceof ReopeningNeededException) {
            LOG.warn("{}", reason.reason());
            openAgain();
        } else if (reason.isRemoval() && recovery == Recovery.FOLLOWING) {
            stopFollowing(new DataLostException("the other members have removed it from their cluster"));
        } else if (reason.isRemoval() && config.cluster().state() == ClusterState.AUTO) {
            // A supervisor would only start it again, so it waits until it is added again.
            steps.then(leave(true), done -> decide(Situation.of(own(config, opener.read()), MemberState.REMOVED)));
        } else {
            healOrEnd(reason, true);
        }
    }

    private void healOrEnd(Termination reason, boolean isGraceful) {
        DataLostException loss = DataLostException.of(reason.cause()).orElse(null);
        if (loss == null) {
            end(reason, isGraceful);
        } else if (recovery == Recovery.FOLLOWING && phase instanceof Phase.Running) {
            stopFollowing(loss);
        } else {
            leaveFor(() -> heal(loss));
        }
    }

    private void stopFollowing(DataLostException loss) {
        recovery = Recovery.NONE;
        conflict = loss;
        openAgain();
    }

    private void heal(DataLostException loss) throws IOException, StartException {
        if (loss.action() == Action.SET_ASIDE) {
            startEmpty(String.valueOf(loss.getMessage()));
        } else if (loss.action() == Action.STOP) {
            ports.tell(
                    String.valueOf(loss.getMessage()),
                    Level.ERROR,
                    own(config, opener.read()).answerOnHold(null));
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
        Level level = clock.nowNs() - leftNs < QUIET_HEALING.toNanos() ? Level.DEBUG : Level.ERROR;
        ports.tell(verdict.explanation(), level, verdict.answerToPeers());
        long lostId = verdict.situation().own().files.id();
        ((Phase.Asking) phase)
                .survey.askForGeneration(
                        verdict, (state, generation) -> leaveFor(() -> replace(lostId, state, generation)));
    }

    private void replace(long lostId, InitialState state, int generation) throws IOException, StartException {
        Findings now = opener.read();
        // An operator may have restored the data dir, or mounted another one, since the last look.
        if (now.id() != lostId && now.canStart()) {
            openAgain();
        } else {
            fileWatch.onReplacement();
            steps.attempt(() -> run(opener.replace(state, generation)));
        }
    }

    private void end(Termination reason, boolean isGraceful) {
        if (phase == Phase.Idle.ENDED) {
            return;
        }
        reason.logTo(LOG);
        CompletionStage<?> left = leave(isGraceful);
        phase = Phase.Idle.ENDED;
        var _ = left.whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.error("cannot stop in order", failure);
            }
            worker.shutDown();
            termination.complete(reason);
        });
    }
}
