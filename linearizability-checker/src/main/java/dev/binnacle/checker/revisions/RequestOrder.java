package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdState;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the order of all requests, given the writer of each revision. Grants, revocations of leases without
 * keys, compactions and refusals create no revision, so only such an order shows that their responses are right.
 *
 * <p>The search is depth first and complete. A request that changes nothing is appended as soon as it fits. An expiry
 * of a lease without keys, and a grant or a compaction without a response, have no deadline, so they are tried only
 * directly before a request that needs them.
 */
final class RequestOrder {
    private static final int STEPS_MIN = 200_000;
    private static final int STEPS_PER_REQUEST = 20;
    private static final int RELATED_MAX = 4;

    /** The entry of a move that creates the next revision by a writer that has no response. */
    private static final int NO_ENTRY = -1;

    /**
     * @param lease for a request that was refused: the lease that expires before it
     * @param writer for a move without an entry
     */
    private record Move(int entry, long lease, int writer) {
        static Move of(int entry) {
            return new Move(entry, 0, RevisionClaims.NONE);
        }
    }

    /** A point of the search with the moves that were not tried yet. */
    private record Choice(int mark, OrderedRequests.Fingerprint fingerprint, Deque<Move> moves) {}

    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final Leases leases;
    private final GapWriters writers;
    private final OrderedRequests ordered;
    private final @Nullable EtcdState keys; // null if the writers of the gaps are left open
    private final int[] dueCounts; // by revision: the remaining entries that must precede the next revision
    private final List<Integer> unansweredCompactions = new ArrayList<>();
    private final NavigableSet<Long> compactedRevisions = new TreeSet<>(); // of the compactions that succeeded
    private final Set<OrderedRequests.Fingerprint> deadEnds = new HashSet<>();
    private @Nullable Map<Long, List<Integer>> usersByLease; // null until a refusal needs an expiry
    private long furthestRevision = 1;
    private int longest = -1;
    private int blocked; // an operation that could not follow the longest order

    /**
     * @param usesGapWriters whether the gaps have the writers in {@code claims}; otherwise a gap may be anything, and
     *     a failure holds for every assignment
     */
    RequestOrder(EtcdOperations operations, RevisionClaims claims, Leases leases, boolean usesGapWriters) {
        this.operations = operations;
        this.claims = claims;
        this.leases = leases;
        this.writers = new GapWriters(operations);
        this.ordered = new OrderedRequests(operations);
        this.keys = usesGapWriters ? writers.initialState() : null;
        this.dueCounts = new int[claims.slot(claims.last()) + 1];
        for (int entry = 0; entry < ordered.entryCount(); entry++) {
            dueCounts[claims.slot(dueRevision(entry))]++;
        }
        for (int operation : operations.others()) {
            if (!(operations.request(operation) instanceof EtcdRequest.Compact compact)) {
                continue;
            }
            if (operations.response(operation) == null) {
                unansweredCompactions.add(operation);
            } else if (operations.kind(operation) != EtcdOperations.OperationKind.ERROR) {
                compactedRevisions.add(compact.at());
            }
        }
    }

    /** Whether the history has requests whose place the revisions do not determine. */
    static boolean isNeeded(EtcdOperations operations, Leases leases) {
        return !leases.isEmpty()
                || operations.hasUnplacedReads()
                || Arrays.stream(operations.others()).anyMatch(each -> operations.response(each) != null);
    }

    /** Returns the last revision at which the entry can take effect, or 0 if its response sets no such limit. */
    private long dueRevision(int entry) {
        int operation = ordered.operation(entry);
        return switch (operations.kind(operation)) {
            case READ, NO_OP_WRITE, REVOKE, OTHER -> ordered.isHeader(entry) ? 0 : operations.revision(operation);
            default -> 0;
        };
    }

    /** Returns the verdict; {@link #order}, {@link #finding} and {@link #furthestRevision} have the details. */
    Verdict search() {
        Deque<Choice> choices = new ArrayDeque<>();
        long stepsLeft = STEPS_MIN + (long) STEPS_PER_REQUEST * operations.size();
        while (true) {
            List<Integer> candidates = appendObservations();
            if (ordered.isComplete() && ordered.revision() >= claims.last()) {
                return Verdict.LINEARIZABLE;
            }
            if (!deadEnds.contains(ordered.fingerprint())) {
                choices.push(new Choice(ordered.mark(), ordered.fingerprint(), moves(candidates)));
            }
            if (!makeNextMove(choices)) {
                return Verdict.VIOLATION;
            }
            if (--stepsLeft < 0) {
                return Verdict.UNDECIDED;
            }
        }
    }

    private boolean makeNextMove(Deque<Choice> choices) {
        while (!choices.isEmpty()) {
            Choice choice = choices.element();
            ordered.undoTo(choice.mark);
            if (choice.moves.isEmpty()) {
                deadEnds.add(choices.pop().fingerprint);
            } else if (make(choice.moves.remove())) {
                return true;
            }
        }
        return false;
    }

    /** Appends all requests that fit and change nothing. Returns the entries that may come next. */
    private List<Integer> appendObservations() {
        while (true) {
            operations.budget().requireTime();
            List<Integer> candidates = ordered.candidates();
            int mark = ordered.mark();
            for (int entry : candidates) {
                if (observes(entry)) {
                    append(entry);
                }
            }
            if (mark == ordered.mark()) {
                return candidates;
            }
        }
    }

    private void append(int entry) {
        int due = claims.slot(dueRevision(entry));
        dueCounts[due]--;
        ordered.onUndo(() -> dueCounts[due]++);
        ordered.append(entry);
    }

    /** Whether the entry changes nothing and has the response that the state requires. */
    private boolean observes(int entry) {
        int operation = ordered.operation(entry);
        long shown = operations.revision(operation);
        if (operations.isUnplaced(operation)) {
            long at = operations.stateRevision(operation); // the replay has compared a read at a revision
            return at == 0 ? fitsKeys(operation) : at <= ordered.revision() && at >= ordered.compacted();
        }
        return switch (operations.kind(operation)) {
            case SERIALIZABLE_READ -> shown <= ordered.revision();
            case READ -> shown == ordered.revision() && operations.stateRevision(operation) >= ordered.compacted();
            case NO_OP_WRITE -> shown == ordered.revision();
            case ERROR -> isRefused(operation);
            default -> ordered.isHeader(entry) && shown <= ordered.revision();
        };
    }

    private boolean fitsKeys(int operation) {
        EtcdResponse observed = Objects.requireNonNull(operations.response(operation));
        return keys == null
                || keys.answer(Objects.requireNonNull(operations.request(operation)), observed)
                        .matchesObserved(observed);
    }

    private boolean isRefused(int operation) {
        EtcdRequest request = operations.request(operation);
        return switch (operations.error(operation)) {
            case EtcdResponse.COMPACTED -> isCompacted(request, ordered.compacted());
            case EtcdResponse.FUTURE ->
                request instanceof EtcdRequest.Range range
                        ? range.at() > (range.isSerializable() ? 1 : ordered.revision()) // that member may be behind
                        : request instanceof EtcdRequest.Compact compact && compact.at() > ordered.revision();
            case EtcdResponse.LEASE_NOT_FOUND ->
                leasesNeeded(request).stream().anyMatch(lease -> !ordered.exists(lease));
            case EtcdResponse.LEASE_EXISTS ->
                request instanceof EtcdRequest.Grant grant && ordered.exists(grant.lease());
            case EtcdResponse.KEY_NOT_FOUND -> request instanceof EtcdRequest.Txn && fitsKeys(operation);
            default -> true;
        };
    }

    private static boolean isCompacted(@Nullable EtcdRequest request, long compacted) {
        return request instanceof EtcdRequest.Range range
                ? (range.at() > 0 && range.at() < compacted)
                : (request instanceof EtcdRequest.Compact compact && compact.at() <= compacted);
    }

    /** Returns the leases without which the request would be refused now. */
    private List<Long> leasesNeeded(@Nullable EtcdRequest request) {
        if (!(request instanceof EtcdRequest.Txn txn)) {
            return request instanceof EtcdRequest.Revoke revoke ? List.of(revoke.lease()) : List.of();
        }
        List<Long> needed = new ArrayList<>();
        if (keys == null || keys.succeeds(txn)) {
            needed.addAll(leasesOf(txn.success()));
        }
        if (keys == null || !keys.succeeds(txn)) {
            needed.addAll(leasesOf(txn.failure()));
        }
        return needed;
    }

    private static List<Long> leasesOf(List<EtcdRequest.Step> steps) {
        List<Long> named = new ArrayList<>(0);
        for (EtcdRequest.Step step : steps) {
            if (step instanceof EtcdRequest.Put put && put.lease() != 0) {
                named.add(put.lease());
            }
        }
        return named;
    }

    /** Returns the moves in the order in which they must be made at the latest, which is nearly always right. */
    private Deque<Move> moves(List<Integer> candidates) {
        long revision = ordered.revision();
        int writer = revision < claims.last() ? writerOf(revision + 1) : RevisionClaims.NONE;
        candidates.sort(Comparator.comparingLong(entry -> operations.returnNs(ordered.operation(entry))));
        Deque<Move> moves = new ArrayDeque<>(2);
        List<Move> later = new ArrayList<>(0);
        Move next = writer < 0 || operations.response(writer) == null ? new Move(NO_ENTRY, 0, writer) : null;
        for (int entry : candidates) {
            int operation = ordered.operation(entry);
            if (operation == writer) {
                next = Move.of(entry);
            } else if (operations.error(operation).equals(EtcdResponse.LEASE_NOT_FOUND)) {
                for (long lease : leasesNeeded(operations.request(operation))) {
                    (isUnused(lease) ? moves : later).add(new Move(entry, lease, RevisionClaims.NONE));
                }
            } else {
                (dueRevision(entry) == revision ? moves : later).add(Move.of(entry));
            }
        }
        if (next != null && revision < claims.last()) {
            moves.add(next);
        }
        moves.addAll(later);
        if (revision >= claims.last()) {
            writersAfterLast().forEach(each -> moves.add(new Move(NO_ENTRY, 0, each)));
        }
        noteProgress(candidates, writer);
        return moves;
    }

    /**
     * Whether a lease has no keys, and no remaining request needs it. Its expiry then harms nothing, and must not wait:
     * a later write can make the refused transaction take its other branch, which the search would notice only much
     * later.
     */
    private boolean isUnused(long lease) {
        if (keys != null && keys.hasKeys(lease)) {
            return false;
        }
        if (usersByLease == null) {
            usersByLease = findUsersOfLeases();
        }
        List<Integer> users = usersByLease.getOrDefault(lease, List.of());
        for (int i = users.size() - 1; i >= 0; i--) {
            if (!ordered.contains(users.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the operations that may need each lease. One without a response counts if it may be a writer. */
    private Map<Long, List<Integer>> findUsersOfLeases() {
        Set<Integer> allWriters = LongStream.rangeClosed(claims.first() + 1, claims.last())
                .mapToObj(this::writerOf)
                .collect(Collectors.toSet());
        Map<Long, List<Integer>> users = new HashMap<>();
        for (int operation = 0; operation < operations.size(); operation++) {
            EtcdRequest request = operations.request(operation);
            Collection<Long> needed;
            if (operations.response(operation) == null) {
                needed = keys == null || allWriters.contains(operation) ? leasesNamed(request) : List.of();
            } else if (operations.error(operation).equals(EtcdResponse.LEASE_NOT_FOUND)) {
                needed = List.of();
            } else {
                needed = request instanceof EtcdRequest.Txn
                        ? leasesOf(operations.stepsTaken(operation))
                        : leasesNamed(request);
            }
            for (long lease : needed) {
                users.computeIfAbsent(lease, any -> new ArrayList<>()).add(operation);
            }
        }
        return users;
    }

    /** No response shows a revision after the last one, but a refusal may depend on it. */
    private IntStream writersAfterLast() {
        if (keys == null) {
            boolean isCompactedLater = Arrays.stream(operations.others())
                    .anyMatch(each -> operations.request(each) instanceof EtcdRequest.Compact compact
                            && compact.at() > ordered.revision());
            return isCompactedLater ? IntStream.of(RevisionClaims.NONE) : IntStream.empty();
        }
        IntStream unanswered = Arrays.stream(operations.others())
                .filter(each -> operations.response(each) == null
                        && operations.request(each) instanceof EtcdRequest.Txn
                        && !ordered.contains(each));
        return IntStream.concat(Arrays.stream(writers.expiries()), unanswered);
    }

    private int writerOf(long revision) {
        return keys == null ? claims.claimedWriter(revision) : claims.writer(revision);
    }

    /** Remembers the operation that is most urgent after the longest order. */
    private void noteProgress(List<Integer> byReturn, int writer) {
        furthestRevision = Math.max(furthestRevision, ordered.revision());
        if (ordered.order().size() <= longest || byReturn.isEmpty()) {
            return;
        }
        longest = ordered.order().size();
        blocked = writer >= 0 ? writer : ordered.operation(byReturn.get(0));
        for (int entry : byReturn) {
            boolean isFirst =
                    entry == byReturn.get(0) && operations.revision(ordered.operation(entry)) <= ordered.revision();
            if (isFirst || dueRevision(entry) == ordered.revision()) {
                blocked = ordered.operation(entry);
                return;
            }
        }
    }

    /** Returns false if the move is not possible; the caller then undoes what it has begun. */
    private boolean make(Move move) {
        long next = ordered.revision() + 1;
        if (move.entry == NO_ENTRY) {
            return write(move.writer);
        }
        int operation = ordered.operation(move.entry);
        boolean isWriter = next <= claims.last() && writerOf(next) == operation;
        boolean isPossible = isWriter
                ? write(operation)
                : (!ordered.isHeader(move.entry) && changeWithoutRevision(operation, move.lease));
        if (isPossible) {
            append(move.entry);
        }
        return isPossible;
    }

    private boolean write(int writer) {
        if (dueCounts[claims.slot(Math.min(ordered.revision(), claims.last()))] > 0
                || (writer >= 0 && !ordered.mayComeNext(writer))) {
            return false;
        }
        long ended = writer == RevisionClaims.NONE ? 0 : writers.endedLease(writer);
        boolean isUnanswered = writer >= 0 && operations.response(writer) == null;
        List<Long> needed = writer < 0
                ? List.of()
                : isUnanswered ? leasesNeeded(operations.request(writer)) : leasesOf(operations.stepsTaken(writer));
        if (!needed.stream().allMatch(this::makeExist)) {
            return false;
        }
        if (ended != 0) {
            ordered.setExists(ended, false); // it has keys, so it existed
        }
        if (isUnanswered) {
            ordered.appendOperation(writer);
        }
        EtcdState state = keys;
        if (state != null) {
            writers.apply(writer, state);
            List<EtcdState.KeyChange> changes = List.copyOf(state.changes());
            ordered.onUndo(() -> state.undo(changes));
            if (changes.isEmpty()) {
                return false;
            }
        }
        ordered.nextRevision(writer);
        furthestRevision = Math.max(furthestRevision, ordered.revision());
        return true;
    }

    private boolean changeWithoutRevision(int operation, long expiring) {
        EtcdRequest request = operations.request(operation);
        long shown = operations.revision(operation);
        if (operations.kind(operation) == EtcdOperations.OperationKind.ERROR) {
            return switch (operations.error(operation)) {
                case EtcdResponse.LEASE_NOT_FOUND -> end(expiring);
                case EtcdResponse.LEASE_EXISTS ->
                    request instanceof EtcdRequest.Grant grant && makeExist(grant.lease());
                case EtcdResponse.COMPACTED -> compactUnanswered(request);
                default -> false;
            };
        }
        if (request instanceof EtcdRequest.Compact compact) {
            boolean isPossible = compact.at() == nextCompactedRevision() && compact.at() <= ordered.revision();
            ordered.compact(compact.at());
            return isPossible;
        }
        if (shown != 0 && shown != ordered.revision()) {
            return false;
        }
        if (request instanceof EtcdRequest.Grant grant && end(grant.lease())) {
            ordered.setExists(grant.lease(), true);
            return true;
        }
        return request instanceof EtcdRequest.Revoke revoke
                && (shown == claims.first() || writerOf(shown) != operation)
                && makeExist(revoke.lease())
                && end(revoke.lease());
    }

    /**
     * Compactions succeed only in the order of their revisions. Without this rule, the search would learn of a skipped
     * compaction only when its response is due, and would try all orders of the requests in between.
     */
    private long nextCompactedRevision() {
        return Objects.requireNonNullElse(compactedRevisions.higher(ordered.compacted()), Long.MAX_VALUE);
    }

    private boolean makeExist(long lease) {
        return ordered.exists(lease) || ordered.grantUnanswered(lease, leases.of(lease).unansweredGrants);
    }

    /** Ends a lease without a revision, which is possible only if it has no keys. */
    private boolean end(long lease) {
        ordered.setExists(lease, false);
        return keys == null || !keys.hasKeys(lease);
    }

    /** Appends the lowest compaction without a response that explains the refusal; a higher one can still follow. */
    private boolean compactUnanswered(@Nullable EtcdRequest refused) {
        int lowest = -1;
        long lowestAt = Math.min(ordered.revision() + 1L, nextCompactedRevision());
        for (int operation : unansweredCompactions) {
            if (operations.request(operation) instanceof EtcdRequest.Compact compact
                    && compact.at() < lowestAt
                    && isCompacted(refused, compact.at())
                    && ordered.mayComeNext(operation)) {
                lowest = operation;
                lowestAt = compact.at();
            }
        }
        if (lowest >= 0) {
            ordered.compact(lowestAt);
            ordered.appendOperation(lowest);
        }
        return lowest >= 0;
    }

    /** Returns the operations in the order found. */
    List<Integer> order() {
        return ordered.order();
    }

    /** Returns the highest revision that any order reached. The writers after the next one played no part. */
    long furthestRevision() {
        return furthestRevision;
    }

    /** Describes the violation. */
    EtcdFinding finding() {
        String sentence =
                "no order of the grants, revocations, compactions and writes explains all responses. " + describeEnd();
        return EtcdFinding.violation("NO_ORDER", sentence, blocked).involving(operations, relatedTo(blocked));
    }

    /** Returns the latest requests before the return of an operation that concern its revision, keys or leases. */
    private List<Integer> relatedTo(int operation) {
        EtcdRequest request = operations.request(operation);
        Set<Long> named = leasesNamed(request);
        boolean namesRevision = request instanceof EtcdRequest.Compact
                || (request instanceof EtcdRequest.Range range && range.at() > 0);
        List<Integer> related = IntStream.range(0, operations.size())
                .filter(other -> other != operation && operations.callNs(other) <= operations.returnNs(operation))
                .filter(other -> namesRevision
                        ? operations.request(other) instanceof EtcdRequest.Compact
                        : request instanceof EtcdRequest.Range range
                                ? writesKeyOf(other, range)
                                : !Collections.disjoint(named, leasesNamed(operations.request(other))))
                .boxed()
                .toList();
        return related.subList(Math.max(0, related.size() - RELATED_MAX), related.size());
    }

    private boolean writesKeyOf(int operation, EtcdRequest.Range range) {
        Watch covered = new Watch(range.key(), range.end(), 0, false, List.of());
        return operations.stepsTaken(operation).stream()
                .anyMatch(step -> (step instanceof EtcdRequest.Put put && covered.covers(put.key()))
                        || (step instanceof EtcdRequest.Delete delete && covered.covers(delete.key())));
    }

    private static Set<Long> leasesNamed(@Nullable EtcdRequest request) {
        if (request instanceof EtcdRequest.Txn txn) {
            return Stream.concat(leasesOf(txn.success()).stream(), leasesOf(txn.failure()).stream())
                    .collect(Collectors.toSet());
        }
        return request instanceof EtcdRequest.Grant grant
                ? Set.of(grant.lease())
                : request instanceof EtcdRequest.Revoke revoke ? Set.of(revoke.lease()) : Set.of();
    }

    /** Names the request that cannot follow the longest order. */
    String describeEnd() {
        EtcdResponse response = operations.response(blocked);
        return "The longest order found cannot continue with " + operations.describe(blocked)
                + (response == null ? "." : ", which returned '" + response + "'.");
    }
}
