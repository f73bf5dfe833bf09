package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.util.List;
import java.util.Optional;

/**
 * Waits until the system has reacted to an active fault. A system notices a silent node only after a timeout of its
 * own, and most of its mistakes follow that moment.
 */
final class Reaction {
    /** The clients must be served this long in the new state. */
    private static final long SETTLING_NS = 3_000_000_000L;

    private static final long POLL_INTERVAL_MS = 100;

    enum Finding {
        /** The test does not depend on a reaction. */
        NOT_NEEDED,
        REACTED,
        /** The other nodes answer, and nothing shows that they have noticed the fault. */
        UNNOTICED,
        /** Only a minority was left, and it has not taken over. */
        NO_MAJORITY,
        /** Half of the nodes or more were left, and they have not taken over. */
        NO_FAILOVER
    }

    /** @param text for the table of faults; empty if nothing was awaited */
    record Outcome(Finding finding, String text) {
        static final Outcome NONE_EXPECTED = new Outcome(Finding.NOT_NEEDED, "");
    }

    private final Plan<?> plan;
    private final Clients<?> clients;
    private final RunClock clock;
    private final Leaders leaders;
    private final Injection injection;
    private final List<String> rest;
    private final List<String> lost;
    private final boolean needsReaction;
    private final boolean hasMajority;
    private final boolean hasLostLeader;
    private String election = "";
    private long electionNs;

    Reaction(Plan<?> plan, NodeCluster cluster, Clients<?> clients, RunClock clock, Injection injection) {
        this.plan = plan;
        this.clients = clients;
        this.clock = clock;
        this.leaders = new Leaders(plan, cluster);
        this.injection = injection;
        this.rest = restOf(cluster, injection);
        this.lost =
                cluster.members().stream().filter(node -> !rest.contains(node)).toList();
        boolean separatesNodes = injection.kind().separatesNodes();
        this.hasMajority = separatesNodes && 2 * rest.size() > cluster.members().size();
        this.hasLostLeader = separatesNodes && !injection.leader().isEmpty() && !rest.contains(injection.leader());
        this.needsReaction = separatesNodes
                && injection.fault().expectsReaction()
                && (injection.leader().isEmpty() || hasLostLeader);
    }

    /** The nodes that should go on serving. */
    private static List<String> restOf(NodeCluster cluster, Injection injection) {
        List<String> running =
                cluster.members().stream().filter(cluster::isRunning).toList();
        List<String> others = running.stream()
                .filter(node -> !injection.targets().contains(node))
                .toList();
        List<String> hit =
                running.stream().filter(injection.targets()::contains).toList();
        return switch (injection.kind()) {
            case PARTITION -> hit.size() > others.size() ? hit : others;
            case PARTIAL_PARTITION -> running;
            case STOP, POWER_CUT, DAMAGE, PAUSE -> others;
            case BLOCKED_DISK, CLOCK, CLIENT_CUT, OWN -> others.isEmpty() ? hit : others;
            case DELAY, SLOW_DISK, CLIENT_TRAFFIC, ACTION -> List.of();
        };
    }

    /**
     * While a majority does not serve, it is evidently still waiting, so it also gets the time for a recovery.
     *
     * @param isPatient whether to wait for a late reaction also while the other nodes do well without the lost ones
     */
    Outcome await(boolean isPatient) {
        if (rest.isEmpty()) {
            return Outcome.NONE_EXPECTED;
        }
        long noticeEndNs = injection.beginNs() + plan.reactionTimeout.toNanos();
        long endNs =
                noticeEndNs + (hasMajority && injection.fault().expectsReaction() ? plan.recoveryTimeout.toNanos() : 0);
        Optional<String> reaction = observe();
        while (reaction.isEmpty()
                && (clock.nowNs() < noticeEndNs || isUnderWay())
                && (isPatient || !doesWellWithoutLostNodes())
                && clients.mayWaitUntil(isSettling() ? endNs + SETTLING_NS : endNs)) {
            clock.waitMs(POLL_INTERVAL_MS);
            reaction = observe();
        }
        return reaction.or(() -> Optional.of(election).filter(text -> !text.isEmpty()))
                .map(text -> new Outcome(Finding.REACTED, text))
                .orElseGet(this::withoutChange);
    }

    private boolean doesWellWithoutLostNodes() {
        return elapsedNs() >= SETTLING_NS
                && !hasLostLeader
                && !isSettling()
                && isRestServing()
                && (!needsReaction || areLostNodesOutOfService());
    }

    private long elapsedNs() {
        return clock.nowNs() - injection.beginNs();
    }

    /** Nodes that are cut off may also serve on, and then the others need not have noticed anything. */
    private boolean areLostNodesOutOfService() {
        return injection.kind() != Fault.Kind.PARTITION || clients.activity().hasStoppedAnswering(lost, recentNs());
    }

    /** From when on the calls show the state that the fault has led to. */
    private long recentNs() {
        return injection.beginNs() + Math.max(0, Math.min(elapsedNs() / 2, elapsedNs() - SETTLING_NS));
    }

    private Outcome withoutChange() {
        String text = "no reaction within " + RunClock.seconds(elapsedNs());
        boolean restAnswers = rest.stream().noneMatch(clients::hasClientAt)
                || clients.activity().answersEachFunction(rest, injection.beginNs(), recentNs());
        if (!needsReaction) {
            return new Outcome(Finding.NOT_NEEDED, text + ", and none is needed");
        } else if (hasLostLeader || !restAnswers) {
            return new Outcome(rest.size() < lost.size() ? Finding.NO_MAJORITY : Finding.NO_FAILOVER, text);
        }
        long returnNs = clients.activity().lastReturnNs();
        if (returnNs > injection.beginNs()) {
            return new Outcome(
                    Finding.REACTED, "some service returned after " + RunClock.seconds(returnNs - injection.beginNs()));
        }
        return isRestServing() && areLostNodesOutOfService()
                ? new Outcome(Finding.REACTED, "only the other nodes served on")
                : new Outcome(Finding.UNNOTICED, text);
    }

    private boolean isUnderWay() {
        return isSettling() || (hasMajority && (hasLostLeader || !isRestServing()));
    }

    private boolean isSettling() {
        long changeNs = hasLostLeader ? electionNs : clients.activity().lastReturnNs();
        return changeNs > injection.beginNs()
                && clock.nowNs() - changeNs < SETTLING_NS
                && (hasLostLeader || changeNs < injection.beginNs() + plan.reactionTimeout.toNanos());
    }

    private boolean isRestServing() {
        return rest.stream().noneMatch(clients::hasClientAt)
                || clients.activity()
                        .isServing(
                                rest, injection.beginNs(), Math.max(injection.beginNs(), clock.nowNs() - SETTLING_NS));
    }

    /** The reaction, once the other nodes have served for a while after it. */
    private Optional<String> observe() {
        if (hasLostLeader && election.isEmpty()) {
            leaders.claimantsAmong(rest).stream().findFirst().ifPresent(leader -> {
                electionNs = clock.nowNs();
                election = leader + " led after " + RunClock.seconds(electionNs - injection.beginNs());
            });
        }
        long returnNs = clients.activity().lastReturnNs();
        if (!isRestServing()) {
            return Optional.empty();
        } else if (hasLostLeader) {
            return election.isEmpty() || isSettling() ? Optional.empty() : Optional.of(election);
        } else if (returnNs > injection.beginNs()) {
            return clock.nowNs() - returnNs < SETTLING_NS
                    ? Optional.empty()
                    : Optional.of("service returned after " + RunClock.seconds(returnNs - injection.beginNs()));
        }
        // A node that ends closes its connections, so the others need no timeout to notice that.
        return injection.kind().endsNodes() ? Optional.of("the other nodes served on") : Optional.empty();
    }
}
