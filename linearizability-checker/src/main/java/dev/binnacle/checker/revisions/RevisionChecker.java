package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.revisions.EtcdOperations.OperationKind;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Checks etcd histories in linear time by their revisions. Every successful response has the revision of the store, and
 * a write has a revision of its own. This gives the order of all writes, except for gaps: revisions that no response
 * claims, which belong to writes without a response.
 *
 * <p>The steps are real time ({@link RevisionClaims}, {@link RealTimeRules}), the replay of every response and watch
 * ({@link RevisionReplay}), and the order of the requests that create no revision ({@link RequestOrder}). The store
 * starts with its {@link InitialState}, and the history must contain all later writes, grants and compactions. A lease
 * may expire at any time.
 */
public final class RevisionChecker {

    /**
     * The result.
     *
     * @param positions by operation: its position in the order found, or -1; empty unless linearizable
     * @param revisions the highest revision of the history, or {@link Integer#MAX_VALUE} if that is lower
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record RevisionCheckResult(EtcdFinding finding, int[] positions, int revisions) {}

    private RevisionChecker() {}

    /** Checks a history whose arguments are all {@link EtcdRequest}s or {@link Watch}es. */
    public static RevisionCheckResult check(History history) {
        return check(history, Budget.unlimited());
    }

    static RevisionCheckResult check(History history, Budget budget) {
        try {
            RevisionCheckResult result = check(new EtcdOperations(history, budget));
            List<String> doubts = history.source().notes().doubts();
            return doubts.isEmpty() || result.finding.verdict() != Verdict.LINEARIZABLE
                    ? result
                    : new RevisionCheckResult(EtcdFinding.undecided(doubts.get(0) + "."), new int[0], result.revisions);
        } catch (Budget.ExhaustedException e) {
            return new RevisionCheckResult(
                    EtcdFinding.undecided("out of time. More time (--time-limit) may decide it."), new int[0], 0);
        }
    }

    private static RevisionCheckResult check(EtcdOperations operations) {
        RevisionClaims claims = new RevisionClaims(operations);
        Optional<EtcdFinding> finding = claims.collect();
        Leases leases = new Leases(operations);
        OrderCheck orderCheck = new OrderCheck(operations, claims, leases);
        if (finding.isEmpty() && RequestOrder.isNeeded(operations, leases)) {
            finding = RealTimeRules.checkAll(operations, claims, leases);
        }
        if (finding.isEmpty()) {
            finding = RevisionReplay.replay(operations, claims, leases, orderCheck);
        }
        if (finding.isPresent()) {
            return new RevisionCheckResult(finding.get().withoutControlCharacters(), new int[0], count(claims));
        }
        int[] positions = orderCheck
                .order()
                .map(order -> positions(operations, order))
                .orElseGet(() -> order(operations, claims));
        if (!respectsRealTime(operations, positions)) {
            return new RevisionCheckResult(
                    EtcdFinding.undecided("the order found does not replay; please report this history"),
                    new int[0],
                    0);
        }
        List<String> sentences = List.of(
                "All " + claims.slot(claims.last()) + " revisions were replayed, and every response is correct.");
        return new RevisionCheckResult(
                new EtcdFinding(Verdict.LINEARIZABLE, "", sentences, List.of()), positions, count(claims));
    }

    private static int count(RevisionClaims claims) {
        return (int) Math.min(claims.last(), Integer.MAX_VALUE);
    }

    private static int[] positions(EtcdOperations operations, List<Integer> order) {
        int[] positions = new int[operations.size()];
        Arrays.fill(positions, -1);
        int next = 0;
        for (int operation : order) {
            positions[operation] = operations.kind(operation) == OperationKind.SERIALIZABLE_READ ? -1 : next++;
        }
        return positions;
    }

    /**
     * Orders operations by revision: first the write, then the reads of it in the order of calls. Serializable reads
     * have no position.
     */
    private static int[] order(EtcdOperations operations, RevisionClaims claims) {
        int[] slotOf = new int[operations.size()]; // 0 for none
        for (int operation = 0; operation < slotOf.length; operation++) {
            slotOf[operation] = claims.slot(readRevision(operations, claims, operation));
        }
        for (long revision = claims.first() + 1; revision <= claims.last(); revision++) {
            if (claims.writer(revision) >= 0) {
                slotOf[claims.writer(revision)] = claims.slot(revision);
            }
        }
        int[] start = new int[claims.slot(claims.last()) + 2];
        for (int slot : slotOf) {
            start[slot + 1]++;
        }
        start[1] = 0;
        for (int slot = 1; slot < start.length; slot++) {
            start[slot] += start[slot - 1];
        }
        int[] next = start.clone();
        int[] positions = new int[slotOf.length];
        for (long revision = claims.first() + 1; revision <= claims.last(); revision++) {
            if (claims.writer(revision) >= 0) {
                positions[claims.writer(revision)] = next[claims.slot(revision)]++;
            }
        }
        for (int operation = 0; operation < positions.length; operation++) {
            int slot = slotOf[operation];
            if (slot == 0) {
                positions[operation] = -1;
            } else if (claims.writer(claims.first() + slot - 1) != operation) {
                positions[operation] = next[slot]++;
            }
        }
        return positions;
    }

    private static long readRevision(EtcdOperations operations, RevisionClaims claims, int operation) {
        long revision =
                operations.kind(operation) == OperationKind.SERIALIZABLE_READ ? 0 : operations.revision(operation);
        return revision <= claims.last() ? revision : 0;
    }

    /** Checks the order against real time independently: no operation precedes one that returned before its call. */
    private static boolean respectsRealTime(EtcdOperations operations, int[] positions) {
        int[] order = new int[positions.length];
        Arrays.fill(order, -1);
        for (int operation = 0; operation < positions.length; operation++) {
            if (positions[operation] >= 0) {
                order[positions[operation]] = operation;
            }
        }
        long latestCallNs = Long.MIN_VALUE;
        for (int operation : order) {
            if (operation >= 0) {
                if (operations.returnNs(operation) < latestCallNs) {
                    return false;
                }
                latestCallNs = Math.max(latestCallNs, operations.callNs(operation));
            }
        }
        return true;
    }
}
