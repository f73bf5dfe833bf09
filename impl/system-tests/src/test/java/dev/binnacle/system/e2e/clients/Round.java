package dev.binnacle.system.e2e.clients;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Plays several sequences at the same time on one cluster. They have the same {@link Sequence#sharedPart}, so the
 * programs of each sequence live through exactly its events, and one rolling restart serves all of them.
 */
final class Round implements AutoCloseable {
    /** Some clients never report that they have given up. A wait ends when nothing has arrived for this long. */
    private static final Duration CALM = Duration.ofSeconds(3);

    /** Nothing shows that a quiet watch is open again. jetcd pauses for half of this time before it reopens one. */
    private static final Duration REOPENING = Duration.ofSeconds(1);

    private static final int WRITES_PER_SECOND_OF_WAIT = 4;
    private static final int SEQUENCES_MAX = 4;

    /** The first programs of a larger round would lose their tokens while the last ones start. */
    private static final int SEQUENCES_WITH_SHORT_TOKENS_MAX = 2;

    private final Operator operator;
    private final List<Play> plays;
    private final Sequence sharedPart;

    /** No further wait is spent on a holding that has missed one. */
    private final Set<String> givenUp = new HashSet<>();

    Round(List<Sequence> sequences, Operator operator, List<Driver> drivers, String etcd) {
        this.operator = operator;
        plays = sequences.stream()
                .map(sequence -> new Play(sequence, operator, drivers, etcd))
                .toList();
        sharedPart = sequences.get(0).sharedPart();
    }

    /** Groups the sequences into rounds. */
    static List<List<Sequence>> plan(List<Sequence> sequences) {
        List<List<Sequence>> rounds = new ArrayList<>();
        Map<Sequence, List<Sequence>> newestBySharedPart = new LinkedHashMap<>();
        for (Sequence sequence : sequences) {
            List<Sequence> round = newestBySharedPart.get(sequence.sharedPart());
            boolean hasShortTokens = sequence.cluster() == Members.Kind.SHORT_TOKENS;
            if (round == null || round.size() == (hasShortTokens ? SEQUENCES_WITH_SHORT_TOKENS_MAX : SEQUENCES_MAX)) {
                round = new ArrayList<>();
                rounds.add(round);
                newestBySharedPart.put(sequence.sharedPart(), round);
            }
            round.add(sequence);
        }
        return rounds;
    }

    /** Returns the holdings of each sequence, in the order of the sequences. The programs run until {@link #close}. */
    List<List<Holding>> play() throws Exception {
        operator.reset(sharedPart.startsWithUsers());
        for (Play play : plays) {
            play.start();
        }
        playOwnEvents(0);
        for (int index = 0; index < sharedPart.events().size(); index++) {
            playShared(sharedPart.events().get(index));
            settle();
            playOwnEvents(index + 1);
        }
        finish();
        return plays.stream().map(Play::holdings).toList();
    }

    private void playOwnEvents(int sharedCount) throws Exception {
        int stepCount = plays.stream()
                .mapToInt(play -> play.sequence.ownEventsAfter(sharedCount).size())
                .max()
                .orElse(0);
        for (int step = 0; step < stepCount; step++) {
            long revision = operator.writeOtherKeys();
            for (Play play : plays) {
                List<Event> events = play.sequence.ownEventsAfter(sharedCount);
                if (step < events.size()) {
                    play.onEventBegins(revision);
                    play.play(events.get(step));
                }
            }
            settle();
        }
    }

    private void playShared(Event event) throws Exception {
        long earlier =
                plays.stream().mapToLong(Play::revisionBeforeLastEvent).min().orElseThrow();
        long newest = operator.writeOtherKeys();
        plays.forEach(play -> play.onEventBegins(newest));
        switch (event) {
            case LEADER_CHANGE -> operator.changeLeader();
            case RESTART -> operator.restartInTurn(this::changeBusyKeys);
            case COMPACTION -> operator.compact(newest);
            case PARTIAL_COMPACTION -> operator.compact(earlier);
            case AUTH_ENABLE -> enableAuthentication();
            case TOKEN_EXPIRY -> operator.awaitExpiryOfTokens();
            default -> throw new IllegalArgumentException(event.label() + " reaches only one user");
        }
        if (event == Event.RESTART || event == Event.TOKEN_EXPIRY) {
            deployments().forEach(Deployment::onTokensForgotten);
        }
    }

    private void enableAuthentication() throws Exception {
        boolean locksOut = !operator.hasAuthentication();
        operator.setAuthentication(true);
        if (locksOut) {
            for (Play play : plays) {
                play.deployWithCurrentPassword();
            }
        }
    }

    private List<Deployment> deployments() {
        return plays.stream().flatMap(play -> play.deployments().stream()).toList();
    }

    private void changeBusyKeys() throws Exception {
        for (Deployment deployment : deployments()) {
            deployment.changeBusyKey();
        }
    }

    /** Lets the programs recover from an event, so that the next event does not race with them. */
    private void settle() throws Exception {
        changeBusyKeys();
        awaitAndGiveUp();
        Thread.sleep(stretched(REOPENING).toMillis());
    }

    /** The call comes before the new watch, because it makes a client log in again. */
    private void finish() throws Exception {
        for (Deployment deployment : deployments()) {
            deployment.changeQuietKeys();
        }
        List<BooleanSupplier> conditions = conditions();
        Waits.atMost(
                operator.members.kind.renewalInterval(),
                () -> conditions.stream().allMatch(BooleanSupplier::getAsBoolean));
        awaitAndGiveUp();
        deployments().forEach(Deployment::makeCalls);
        awaitAndGiveUp();
        for (Deployment deployment : deployments()) {
            deployment.openNewWatch();
        }
        awaitAndGiveUp();
        for (Deployment deployment : deployments()) {
            deployment.openNewWatchOfIdleProgram();
        }
        awaitAndGiveUp();
    }

    private void awaitAndGiveUp() throws Exception {
        Waits.whileProgressing(stretched(CALM), conditions());
        for (Play play : plays) {
            play.holdings().stream()
                    .filter(holding -> !holding.goesOn())
                    .forEach(holding -> givenUp.add(idOf(play, holding)));
        }
    }

    /** On a busy machine, a wait is longer: each of its seconds grows by the time of several writes. */
    private Duration stretched(Duration wait) {
        return wait.plus(operator.usualWriteTime().multipliedBy(WRITES_PER_SECOND_OF_WAIT * wait.toSeconds()));
    }

    private List<BooleanSupplier> conditions() {
        List<BooleanSupplier> conditions = new ArrayList<>();
        for (Play play : plays) {
            play.holdings().stream()
                    .filter(holding -> !holding.isLockedOut() && !givenUp.contains(idOf(play, holding)))
                    .forEach(holding -> conditions.add(holding::isDecided));
        }
        return conditions;
    }

    private static String idOf(Play play, Holding holding) {
        return play.sequence.name() + " " + holding.name();
    }

    @Override
    public void close() throws IOException {
        for (Play play : plays) {
            play.close();
        }
    }
}
