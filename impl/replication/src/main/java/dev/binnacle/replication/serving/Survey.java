package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.Transport;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The only place that asks other members who they are. It asks in rounds, and has a {@link Verdict} after each answer,
 * so that a silent member delays only the decisions that need it. Owned by the worker of the member.
 */
public final class Survey {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int URL_COUNT_MAX = 256;

    private final Supplier<Situation> situation;
    private final Callers callers;
    private final Supplier<Transport> opener;
    private final Worker worker;
    private final Consumer<Verdict> listener;
    private final Answers answers = new Answers();
    private final Set<URI> asked = new HashSet<>();

    private @Nullable Transport transport;
    private boolean isServing;

    private boolean isClosed;

    /**
     * @param opener is called for the first request; its transport does not listen
     * @param listener gets each verdict that does not just ask on, possibly before {@link #beginRound} returns
     */
    public Survey(
            Supplier<Situation> situation,
            Callers callers,
            Supplier<Transport> opener,
            Worker worker,
            Consumer<Verdict> listener) {
        this.situation = situation;
        this.callers = callers;
        this.opener = opener;
        this.worker = worker;
        this.listener = listener;
    }

    public void close() {
        isClosed = true;
        if (transport != null) {
            transport.close();
        }
    }

    /** More rounds follow until {@link #close}. A member that serves forgets the callers that it has heard out. */
    public void beginRound() {
        answers.beginRound(!isServing || !answers.isComplete());
        asked.clear();
        add(situation.get().urlsToAsk(answers.roundCount));
        askAll(answers.roundCount);
        judge();
    }

    /** While the round waits for a silent member, it asks the others again, and those that call meanwhile. */
    private void askAll(int round) {
        add(situation.get().asksCallers() ? callers.take() : List.of());
        answers.urls.forEach(this::ask);
        if (!answers.isComplete()) {
            worker.schedule(PAUSE, () -> ifStill(round, false, () -> askAll(round)));
        }
    }

    private void ifStill(int round, boolean isComplete, Runnable step) {
        if (!isClosed && round == answers.roundCount && isComplete == answers.isComplete()) {
            step.run();
        }
    }

    private void add(Collection<URI> urls) {
        for (URI url : urls) {
            if (answers.urls.size() < URL_COUNT_MAX && answers.urls.add(url)) {
                answers.pending.add(url);
            }
        }
    }

    private void ask(URI url) {
        int round = answers.roundCount;
        Clock clock = situation.get().own().clock;
        long deadlineNs = clock.nowNs() + REQUEST_TIMEOUT.toNanos();
        if (asked.add(url)) {
            var _ = request(url, PeerRpcCodec.MEMBERS, true, REQUEST_TIMEOUT)
                    .thenApply(PeerRpcCodec.MEMBERS.reply().decoder())
                    .whenComplete((reply, failure) -> worker.execute(() -> ifStill(round, false, () -> {
                        answers.hasTimedOut |= clock.nowNs() - deadlineNs >= 0;
                        onResult(url, reply, failure);
                    })));
        }
    }

    private void onResult(URI url, @Nullable ClusterMembers reply, @Nullable Throwable failure) {
        asked.remove(url);
        answers.pending.remove(url);
        Answer answer =
                reply == null ? null : new Answer(url, reply, situation.get().own());
        answers.replies.compute(url, (any, former) -> answer);
        if (answer != null && !answer.members.isEmpty()) {
            answers.failures.remove(url);
            answer.others().map(PeerAddresses::urlsOf).forEach(this::add); // they may know more, or make a majority
            answers.pending.stream().sorted().forEach(this::ask);
        } else {
            Throwable cause = failure == null ? null : Objects.requireNonNullElse(failure.getCause(), failure);
            String why = cause == null ? "it has not joined yet" : cause.getMessage();
            answers.failures.put(url, url + ": " + (why == null ? cause : why));
        }
        judge();
    }

    private void judge() {
        Verdict verdict = new Verdict(situation.get(), answers);
        boolean asksOn = verdict.action() == Action.ASK;
        int round = answers.roundCount;
        if (answers.isComplete()) {
            worker.schedule(asksOn ? Duration.ZERO : PAUSE, () -> ifStill(round, true, this::beginRound));
        }
        boolean isNo = verdict.action() == Action.WAIT || verdict.action() == Action.EXIT;
        if (!asksOn && (answers.isComplete() || !isNo)) {
            isServing = verdict.serves();
            listener.accept(verdict);
        }
    }

    /**
     * After {@link Action#HEAL}. The leader may never have met this member, so the word of a follower counts too.
     *
     * @param granted gets the state for the new files, and their generation
     */
    public void askForGeneration(Verdict healing, ObjIntConsumer<InitialState> granted) {
        boolean isKnown = healing.signs.remembered.stream().anyMatch(Answer::knowsThis);
        // The leader needs a read and a write. With a shorter wait, each attempt would use up a generation.
        Duration timeout =
                Duration.ofMillis(2 * situation.get().own().config.timing().requestTimeoutMs());
        long nowNs = situation.get().own().clock.nowNs();
        for (Answer cluster : healing.signs.clusters) {
            if (cluster.obstacleToHealing().isEmpty() && answers.deciding.putIfAbsent(cluster.url, nowNs) == null) {
                var body = new PeerRpcCodec.IdAndFlag(cluster.identity().memberId(), isKnown);
                var sent = request(cluster.url, PeerRpcCodec.REPLACE_DATA_DIR, body, timeout);
                PeerRpcCodec.REPLACE_DATA_DIR.complete(sent, (reply, failure) -> {
                    answers.deciding.remove(cluster.url);
                    answers.isRunningElsewhere = failure == PeerRpcCodec.ALREADY_RUNNING
                            || (answers.isRunningElsewhere && failure != RequestFailure.TIMEOUT);
                    if (reply != null && !isClosed) {
                        granted.accept(cluster.joining(reply.cluster().members()), reply.generation());
                    }
                });
            }
        }
    }

    /** Whether a request for a generation is still open that was sent before this time. */
    public boolean awaitsGeneration(long sentBeforeNs) {
        return answers.deciding.values().stream().anyMatch(sentNs -> sentNs - sentBeforeNs < 0);
    }

    /** Completes on the worker. */
    private <Q> CompletionStage<byte[]> request(URI url, PeerRequest<Q, ?> type, Q request, Duration timeout) {
        if (transport == null) {
            transport = opener.get();
        }
        return transport
                .requestUrl(url, type.method(), type.request().encoder().apply(request), timeout)
                .whenCompleteAsync((reply, failure) -> {}, worker);
    }
}
