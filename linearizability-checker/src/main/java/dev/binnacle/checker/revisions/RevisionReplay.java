package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdState;
import dev.binnacle.checker.etcd.EtcdState.KeyChange;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Replays the writes in the order of revisions and checks at each revision all responses from it. At a gap it assigns
 * the most likely writer. If a response then contradicts the state, it backtracks to the last gap with another
 * candidate. The first run skips gaps that seem unrelated to the contradiction; if it fails, the second run skips none.
 */
final class RevisionReplay {
    /**
     * The limit for replayed revisions, as a multiple of those in the history. Revisions replayed again after
     * backtracking count again.
     */
    private static final int STEPS_PER_REVISION_MAX = 4;

    private static final String TOO_MANY_ASSIGNMENTS =
            "too many assignments of writes without a response to the unclaimed revisions are possible";

    private static final int UNDO_MIN = 1 << 10;

    private static final int THOROUGH_STEPS_MIN = 100_000;

    /**
     * A correct history rarely contradicts so many assignments. After this many, the replay looks for contradictions
     * that no assignment resolves.
     */
    private static final int CONTRADICTIONS_MANY = 50;

    /** A gap with its candidates, the index of the next one to try, and whether there are less likely ones. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record GapChoice(long revision, int[] candidates, int next, boolean hasLessLikely) {
        int[] remaining() {
            return Arrays.copyOfRange(candidates, next, candidates.length);
        }
    }

    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final GapCandidates gaps;
    private final StaticContradictions staticContradictions;
    private final EtcdState state;
    private final int[] firstResponse; // by revision: the first of a linked list of operations that read it
    private final int[] nextResponse;
    private final Deque<GapChoice> choices = new ArrayDeque<>();
    private final List<List<KeyChange>> undo =
            new ArrayList<>(); // one for each revision, at least since the first choice
    private long undoBase; // the revision of the first entry of undo
    private EtcdFinding furthestFinding = EtcdFinding.undecided("nothing was replayed");
    private long furthestRevision = -1;
    private int contradictions;
    private boolean isThorough;
    private boolean hasSkipped; // a choice that may have been relevant
    private final WatchChecker watches;
    private final OrderCheck orderCheck;
    private long stepsLeft;

    /**
     * Replays all revisions and fills the gaps in {@code claims} with the writers found. Returns empty if every
     * response is explained.
     */
    static Optional<EtcdFinding> replay(
            EtcdOperations operations, RevisionClaims claims, Leases leases, OrderCheck orderCheck) {
        GapEvidence evidence = GapEvidence.collect(operations, claims);
        WatchChecker watches = new WatchChecker(operations, claims, evidence);
        Optional<EtcdFinding> finding = watches.collect();
        if (finding.isPresent()) {
            return finding;
        }
        GapCandidates gaps = new GapCandidates(operations, claims, evidence, leases);
        StaticContradictions contradictions = new StaticContradictions(operations, claims, evidence, leases);
        RevisionReplay replay = new RevisionReplay(operations, claims, gaps, contradictions, watches, orderCheck);
        finding = replay.run();
        if (finding.isPresent() && contradictions.contradiction().isPresent()) {
            return contradictions.contradiction();
        }
        if (finding.isPresent() && finding.get().verdict() == Verdict.UNDECIDED) {
            replay.unassign(claims.first() + 1, claims.last());
            replay = new RevisionReplay(operations, claims, gaps, contradictions, watches, orderCheck);
            replay.isThorough = true;
            finding = replay.run();
        }
        return finding;
    }

    private RevisionReplay(
            EtcdOperations operations,
            RevisionClaims claims,
            GapCandidates gaps,
            StaticContradictions staticContradictions,
            WatchChecker watches,
            OrderCheck orderCheck) {
        this.operations = operations;
        this.claims = claims;
        this.gaps = gaps;
        this.staticContradictions = staticContradictions;
        this.watches = watches;
        this.orderCheck = orderCheck;
        this.state = gaps.writers().initialState();
        this.firstResponse = new int[claims.slot(claims.last()) + 1];
        this.nextResponse = new int[operations.size()];
        Arrays.fill(firstResponse, -1);
        for (int operation = operations.size() - 1; operation >= 0; operation--) {
            addResponse(operation);
        }
    }

    private void addResponse(int operation) {
        if (operations.isRead(operation) || operations.kind(operation) == EtcdOperations.OperationKind.NO_OP_WRITE) {
            long revision = operations.stateRevision(operation);
            if (revision >= 1 && revision <= claims.last()) {
                nextResponse[operation] = firstResponse[claims.slot(revision)];
                firstResponse[claims.slot(revision)] = operation;
            }
        }
    }

    private Optional<EtcdFinding> run() {
        stepsLeft = (long) STEPS_PER_REVISION_MAX * claims.slot(claims.last())
                + (isThorough ? THOROUGH_STEPS_MIN : UNDO_MIN);
        long revision = claims.first();
        Optional<Contradiction> contradiction = checkRevision(revision);
        while (contradiction.isPresent() || revision < claims.last()) {
            operations.budget().requireTime();
            if (stepsLeft-- < 0) {
                return Optional.of(tooManyAssignments());
            }
            if (contradiction.isEmpty()) {
                contradiction = step(++revision);
                continue;
            }
            if (contradiction.get().lastRelevant() == 0) {
                return Optional.of(contradiction.get().finding());
            }
            if (revision > furthestRevision) {
                furthestRevision = revision;
                furthestFinding = contradiction.get().finding();
            }
            if (++contradictions == CONTRADICTIONS_MANY
                    && staticContradictions.contradiction().isPresent()) {
                return staticContradictions.contradiction();
            }
            GapChoice choice = popRelevant(contradiction.get());
            if (choice == null) {
                return Optional.of(hasSkipped ? tooManyAssignments() : withOperations(furthestFinding));
            }
            revision = choice.revision;
            contradiction = assignNext(choice);
        }
        return Optional.empty();
    }

    /** A revision without a writer contradicts the first response that shows it or a later one. */
    private EtcdFinding withOperations(EtcdFinding finding) {
        return !finding.operations().isEmpty()
                ? finding
                : finding.involving(
                        operations,
                        IntStream.range(0, operations.size())
                                .filter(operation -> {
                                    Watch watch = operations.watch(operation);
                                    return (watch == null ? operations.revision(operation) : watch.lastRevision())
                                            >= furthestRevision;
                                })
                                .limit(1)
                                .boxed()
                                .toList());
    }

    private EtcdFinding tooManyAssignments() {
        String furthest = furthestFinding.sentences().isEmpty()
                ? ""
                : "; the replay that got furthest ended at "
                        + furthestFinding.sentences().get(0);
        return EtcdFinding.undecided(TOO_MANY_ASSIGNMENTS + furthest);
    }

    private Optional<Contradiction> step(long revision) {
        int writer = claims.writer(revision);
        if (writer == RevisionClaims.NONE) {
            GapCandidates.CandidateSelection selection = gaps.select(revision, state);
            int[] candidates = selection.candidates();
            if (candidates.length == 0) {
                return Optional.of(Contradiction.possible(EtcdFinding.violation(
                        "PHANTOM_WRITE",
                        "revision " + revision
                                + " exists, but no write claims it. Neither a request without a response"
                                + " nor the end of a lease explains"
                                + " it together with all responses." + gaps.describe(revision)
                                + (revision == 2
                                        ? " The check needs a history that begins with an empty store, or"
                                                + " with its initial state."
                                        : ""))));
            }
            if (candidates.length > 1 || selection.hasLessLikely()) {
                choices.push(new GapChoice(revision, candidates, 1, selection.hasLessLikely()));
            }
            assign(revision, candidates[0]);
            return checkRevision(revision);
        }
        Txn txn = (Txn) Objects.requireNonNull(operations.request(writer));
        if (operations.singlePutKey(writer) != null && !operations.isInformative(writer)) {
            state.put((EtcdRequest.Put) txn.success().get(0)); // the response has no information except the revision
            recordChanges(revision);
            return checkRevision(revision);
        }
        EtcdResponse observed = Objects.requireNonNull(operations.response(writer));
        EtcdResponse expected = state.transact(txn, observed);
        recordChanges(revision);
        if (!expected.matchesWithPrevious(observed)) {
            return Optional.of(Contradiction.possible(wrongResponse(writer, revision - 1, expected, observed)));
        }
        return checkRevision(revision);
    }

    private void assign(long revision, int candidate) {
        gaps.markUsed(candidate, true);
        gaps.writers().apply(candidate, state);
        claims.assign(revision, candidate);
        recordChanges(revision);
    }

    private void recordChanges(long revision) {
        if (choices.isEmpty() && undo.size() > UNDO_MIN) {
            undo.clear();
        }
        if (undo.isEmpty()) {
            undoBase = revision;
        }
        undo.add(List.copyOf(state.changes()));
    }

    /** Goes back to a gap and gives it its next candidate. The choices after it are made again. */
    private Optional<Contradiction> assignNext(GapChoice choice) {
        rewind(choice.revision);
        if (choice.next + 1 < choice.candidates.length) {
            choices.push(new GapChoice(choice.revision, choice.candidates, choice.next + 1, false));
        }
        assign(choice.revision, choice.candidates[choice.next]);
        return checkRevision(choice.revision);
    }

    /**
     * Returns the latest choice with another candidate that may resolve the contradiction (with any other candidate in
     * a thorough run). Its next candidates are the relevant ones.
     */
    private @Nullable GapChoice popRelevant(Contradiction contradiction) {
        while (!choices.isEmpty() && choices.element().revision > contradiction.lastRelevant()) {
            choices.pop();
        }
        List<Integer> operationsShown = contradiction.finding().operations();
        EtcdRequest contradictedRequest =
                operationsShown.isEmpty() ? null : operations.request(operationsShown.getLast());
        while (!choices.isEmpty()) {
            GapChoice choice = withLessLikely(choices.pop());
            int[] remaining = contradictedRequest == null || isThorough
                    ? choice.remaining()
                    : relevant(choice, contradictedRequest);
            hasSkipped |= remaining.length < choice.remaining().length;
            if (remaining.length > 0) {
                return new GapChoice(choice.revision, remaining, 0, false);
            }
        }
        return null;
    }

    /** Adds the less likely candidates. */
    private GapChoice withLessLikely(GapChoice choice) {
        if (!choice.hasLessLikely) {
            return choice;
        }
        rewind(choice.revision);
        int[] others = Arrays.stream(gaps.all(choice.revision, state))
                .filter(each -> Arrays.stream(choice.candidates).noneMatch(likely -> likely == each))
                .toArray();
        int[] all = Arrays.copyOf(choice.candidates, choice.candidates.length + others.length);
        System.arraycopy(others, 0, all, choice.candidates.length, others.length);
        return new GapChoice(choice.revision, all, choice.next, false);
    }

    /**
     * Returns the remaining candidates that may affect the contradicted request. If the current one may affect it, the
     * most likely candidate that does not is included too.
     */
    private int[] relevant(GapChoice choice, EtcdRequest contradictedRequest) {
        boolean needsOther = gaps.mayAffect(choice.candidates[choice.next - 1], contradictedRequest);
        List<Integer> relevant = new ArrayList<>();
        for (int candidate : choice.remaining()) {
            boolean mayAffect = gaps.mayAffect(candidate, contradictedRequest);
            if (mayAffect || needsOther) {
                relevant.add(candidate);
                needsOther &= mayAffect;
            }
        }
        return relevant.stream().mapToInt(Integer::intValue).toArray();
    }

    private void rewind(long revision) {
        while (undoBase + undo.size() > revision) {
            state.undo(undo.removeLast());
        }
        unassign(revision, furthestRevision);
    }

    private void unassign(long first, long last) {
        for (long each = first; each <= last; each++) {
            int writer = claims.writer(each);
            if (writer != RevisionClaims.NONE && claims.claimedWriter(each) == RevisionClaims.NONE) {
                gaps.markUsed(writer, false);
                claims.assign(each, RevisionClaims.NONE);
            }
        }
    }

    /** Checks all that responses say about the revision that was just applied, and after the last one the order. */
    private Optional<Contradiction> checkRevision(long revision) {
        Optional<Contradiction> contradiction = watches.check(revision, state.changes())
                .map(each -> new Contradiction(
                        gaps.writers().withAssumptions(each.finding(), claims, revision), each.lastRelevant()));
        if (contradiction.isEmpty()) {
            contradiction = checkRevokes(revision);
        }
        if (contradiction.isEmpty()) {
            contradiction = checkResponses(revision).map(Contradiction::possible);
        }
        if (contradiction.isEmpty() && revision == claims.last()) {
            stepsLeft -= operations.size(); // the search for the order passes all of them
            contradiction = orderCheck.check();
        }
        return contradiction;
    }

    /** A revocation leaves its lease without keys, whether it created the revision or not. */
    private Optional<Contradiction> checkRevokes(long revision) {
        for (int revoke : gaps.revokesAt(revision)) {
            List<KeyValue> left = state.keysOf(gaps.writers().endedLease(revoke));
            if (!left.isEmpty()) {
                KeyValue key = left.get(0);
                String sentence = operations.describe(revoke) + " returned revision " + revision + ", at which " + key
                        + " still exists.";
                boolean isCertain = LongStream.rangeClosed(Math.max(claims.first(), key.mod()), revision)
                        .allMatch(each -> claims.claimedWriter(each) != RevisionClaims.NONE);
                return Optional.of(Contradiction.of(
                        gaps.writers()
                                .withAssumptions(
                                        EtcdFinding.violation("KEY_SURVIVES_REVOKE", sentence, revoke),
                                        claims,
                                        revision),
                        isCertain));
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkResponses(long revision) {
        for (int operation = firstResponse[claims.slot(revision)];
                operation >= 0;
                operation = nextResponse[operation]) {
            operations.budget().requireTime();
            EtcdResponse observed = Objects.requireNonNull(operations.response(operation));
            if (operations.request(operation) instanceof Range range && isCorrectSingleKeyRead(range, observed)) {
                continue;
            }
            EtcdResponse expected = state.answer(Objects.requireNonNull(operations.request(operation)), observed);
            if (!expected.matchesObserved(observed)) {
                return Optional.of(wrongResponse(operation, revision, expected, observed));
            }
        }
        return Optional.empty();
    }

    /** Most reads are of one key and correct; they are checked without creating the expected response. */
    private boolean isCorrectSingleKeyRead(Range range, EtcdResponse observed) {
        if (!range.end().equals(EtcdRequest.SINGLE)
                || range.content() != EtcdRequest.Content.KEYS_AND_VALUES
                || observed.results().size() != 1
                || !range.selection().equals(EtcdRequest.Selection.ALL)) {
            return false;
        }
        EtcdResponse.Result result = observed.results().get(0);
        KeyValue found = state.get(range.key());
        int count = found == null ? 0 : 1;
        return observed.succeeded()
                && result.keyValues().size() == count
                && (result.count() == count || result.count() == KeyValue.UNSEEN)
                && result.deleted() == 0
                && !Boolean.TRUE.equals(result.more())
                && result.previous() == null
                && (found == null || found.matchesObserved(result.keyValues().get(0)));
    }

    /** @param revision that of the state in which the request ran */
    private EtcdFinding wrongResponse(int operation, long revision, EtcdResponse expected, EtcdResponse observed) {
        String name = operations.request(operation) instanceof Range ? "WRONG_READ" : "WRONG_ANSWER";
        String sentence = operations.describe(operation) + " returned '" + observed + "', but in the state of revision "
                + revision + " the correct response is '" + expected + "'.";
        int source = expected.succeeded() == observed.succeeded() ? missedWriter(revision, expected, observed) : -1;
        EtcdFinding finding = source < 0
                ? EtcdFinding.violation(name, sentence, operation)
                : EtcdFinding.violation(
                        name, sentence + " It missed " + operations.describe(source) + ".", source, operation);
        return gaps.writers().withAssumptions(finding.naming(FieldDifference.of(expected, observed)), claims, revision);
    }

    /** Returns the latest write that the correct response shows, if the recorded one has no version as new as it. */
    private int missedWriter(long revision, EtcdResponse expected, EtcdResponse observed) {
        List<KeyValue> shown = observed.results().stream()
                .flatMap(result -> result.keyValues().stream())
                .toList();
        long mod = 0;
        for (EtcdResponse.Result result : expected.results()) {
            for (KeyValue each : result.keyValues()) {
                boolean isShown = shown.stream()
                        .anyMatch(other -> other.key().equals(each.key())
                                && (other.mod() == KeyValue.UNSEEN
                                        ? other.value().equals(each.value())
                                        : other.mod() >= each.mod()));
                mod = isShown || each.mod() > revision ? mod : Math.max(mod, each.mod());
            }
        }
        int writer = claims.isNew(mod) ? claims.writer(mod) : RevisionClaims.NONE;
        return Math.max(writer, -1);
    }
}
