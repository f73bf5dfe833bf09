package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.time.Duration;
import java.util.List;

/**
 * The waits for a whole system: its nodes are ready, its clients are served, and no second node claims to lead. A wait
 * that fails is a problem of the run.
 */
final class Recovery {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final Plan<?> plan;
    private final Leaders leaders;
    private final Clients<?> clients;
    private final Readiness readiness;
    private final Evidence evidence;
    private boolean hasHadOneLeader;
    private boolean hasFailed;

    Recovery(Plan<?> plan, Clients<?> clients, Evidence evidence) {
        this.plan = plan;
        this.leaders = new Leaders(plan, clients.cluster());
        this.clients = clients;
        this.readiness = new Readiness(plan, clients.cluster(), clients);
        this.evidence = evidence;
    }

    /** Whether a wait has failed. Later ones then fail at once, so that a broken system does not prolong the run. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** @param since what has happened last, such as "the start" */
    boolean awaitNodes(String since) {
        long beginNs = clients.nowNs();
        return !hasFailed && report(readiness.await(), beginNs, since);
    }

    boolean awaitService(String since) {
        long beginNs = clients.nowNs();
        return awaitNodes(since)
                && report(
                        clients.awaitService().stream()
                                .map(phrase -> new Readiness.Lack(phrase, ""))
                                .toList(),
                        beginNs,
                        since)
                && report(awaitOneLeader(), beginNs, since);
    }

    /** The clients may all have stayed with one of two leaders, and then no history shows the split. */
    private List<Readiness.Lack> awaitOneLeader() {
        long endNs = clients.nowNs() + plan.recoveryTimeout.toNanos();
        List<String> claimants = leaders.claimantsAmong(clients.cluster().members());
        while (hasHadOneLeader && claimants.size() > 1 && clients.mayWaitUntil(endNs)) {
            clients.await(() -> false, POLL_INTERVAL);
            claimants = leaders.claimantsAmong(clients.cluster().members());
        }
        hasHadOneLeader |= claimants.size() == 1;
        return hasHadOneLeader && claimants.size() > 1
                ? List.of(new Readiness.Lack(
                        String.join(", ", claimants) + " all claim to lead, and none has stepped down",
                        "the system has a split brain, unless it needs a longer recoveryTimeout"))
                : List.of();
    }

    private boolean report(List<Readiness.Lack> lacks, long beginNs, String since) {
        if (clients.abortion().isEmpty()) {
            String time = " within " + RunClock.seconds(clients.nowNs() - beginNs) + " after " + since;
            lacks.forEach(lack -> evidence.addProblem(
                    lack.phrase() + time + (lack.explanation().isEmpty() ? "" : "; " + lack.explanation())));
        }
        hasFailed = !lacks.isEmpty();
        return lacks.isEmpty();
    }
}
