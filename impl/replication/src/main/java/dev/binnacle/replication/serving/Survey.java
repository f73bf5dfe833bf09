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
    private final Round round = new Round();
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

    /** What the member has now. */
    public Situation situation() {
        return situation.get();
    }

    public void close() {
        isClosed = true;
        if (transport != null) {
            transport.close();
        }
    }

    /** More rounds follow until {@link #close}. A member that serves forgets the callers that it has heard out. */
    public void beginRound() {
        round.beginNext(!isServing || !round.isComplete());
        asked.clear();
        add(situation.get().urlsToAsk(round.number));
        askAll(round.number);
        judge();
    }

    /** While the round waits for a silent member, it asks the others again, and those that call meanwhile. */
    private void askAll(int number) {
        List<URI> called = situation.get().asksCallers() ? callers.take() : List.of();
        add(called);
        called.stream().filter(round.urls::contains).forEach(round.callers::add);
        round.urls.forEach(this::ask);
        if (!round.isComplete()) {
            worker.schedule(PAUSE, () -> ifStill(number, false, () -> askAll(number)));
        }
    }

    private void ifStill(int number, boolean isComplete, Runnable step) {
        if (!isClosed && number == round.number && isComplete == round.isComplete()) {
            step.run();
        }
    }

    private void add(Collection<URI> urls) {
        for (URI url : urls) {
            if (round.urls.size() < URL_COUNT_MAX && round.urls.add(url)) {
                round.pending.add(url);
            }
        }
    }

    private void ask(URI url) {
        int number = round.number;
        Clock clock = situation.get().own().clock;
        long deadlineNs = clock.nowNs() + REQUEST_TIMEOUT.toNanos();
        if (asked.add(url)) {
            var _ = request(url, PeerRpcCodec.MEMBERS, true, REQUEST_TIMEOUT)
                    .thenApply(PeerRpcCodec.MEMBERS.reply().decoder())
                    .whenComplete((reply, failure) -> worker.execute(() -> ifStill(number, false, () -> {
                        round.hasTimedOut |= clock.nowNs() - deadlineNs >= 0;
                        onResult(url, reply, failure);
                    })));
        }
    }

    private void onResult(URI url, @Nullable ClusterMembers reply, @Nullable Throwable failure) {
        asked.remove(url);
        if (reply == null) {
            Throwable cause =
                    Objects.requireNonNullElse(Objects.requireNonNull(failure).getCause(), failure);
            round.fail(url, Objects.requireNonNullElse(cause.getMessage(), cause));
        } else {
            Answer answer = new Answer(url, reply, situation.get().own());
            round.add(answer);
            if (!answer.members.isEmpty()) {
                answer.others().map(PeerAddresses::urlsOf).forEach(this::add); // they may know more, or make a majority
                round.pending.stream().sorted().forEach(this::ask);
            }
        }
        judge();
    }

    private void judge() {
        Verdict verdict = new Verdict(situation.get(), round);
        boolean asksOn = verdict.action() == Action.ASK;
        int number = round.number;
        if (round.isComplete()) {
            worker.schedule(asksOn ? Duration.ZERO : PAUSE, () -> ifStill(number, true, this::beginRound));
        }
        boolean isNo = verdict.action() == Action.WAIT || verdict.action() == Action.EXIT;
        if (!asksOn && (round.isComplete() || !isNo)) {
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
        boolean isKnown = healing.answers.remembered.stream().anyMatch(Answer::knowsThis);
        // The leader needs a read and a write. With a shorter wait, each attempt would use up a generation.
        Duration timeout =
                Duration.ofMillis(2 * situation.get().own().config.timing().requestTimeoutMs());
        long nowNs = situation.get().own().clock.nowNs();
        for (Answer cluster : healing.answers.clusters) {
            if (cluster.obstacleToHealing().isEmpty() && round.deciding.putIfAbsent(cluster.url, nowNs) == null) {
                var body = new PeerRpcCodec.IdAndFlag(cluster.identity().memberId(), isKnown);
                var sent = request(cluster.url, PeerRpcCodec.REPLACE_DATA_DIR, body, timeout);
                PeerRpcCodec.REPLACE_DATA_DIR.complete(sent, (reply, failure) -> {
                    round.deciding.remove(cluster.url);
                    round.isRunningElsewhere = failure == PeerRpcCodec.ALREADY_RUNNING
                            || (round.isRunningElsewhere && failure != RequestFailure.TIMEOUT);
                    if (reply != null && !isClosed) {
                        granted.accept(cluster.joining(reply.cluster().members()), reply.generation());
                    }
                });
            }
        }
    }

    /** Whether a request for a generation is still open that was sent before this time. */
    public boolean awaitsGeneration(long sentBeforeNs) {
        return round.deciding.values().stream().anyMatch(sentNs -> sentNs - sentBeforeNs < 0);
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
