package dev.binnacle.faults.bench;

import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cases to measure and the number of rounds.
 *
 * @param rounds in each round, every case is measured once for every system
 * @param external the experiments whose load comes from a program that the user has named
 * @param store the subject, to whose size and API all systems are limited; null if Binnacle is the subject
 */
record BenchPlan(
        List<BenchCase> cases,
        int rounds,
        double seconds,
        List<Experiment> external,
        ClusterLayout layout,
        @Nullable StoreFile store) {
    static final int VALUE_BYTES = 256;
    static final int MEMBER_COUNT = 3;
    private static final List<String> OPERATIONS = List.of("put", "range");

    /** A set of cases; each includes those before it. */
    enum Scope {
        QUICK,
        STANDARD,
        GROWTH,
        /** Those that take half an hour or tens of gigabytes for one round. */
        LONG
    }

    BenchPlan {
        cases = List.copyOf(cases);
        external = List.copyOf(external);
        if (rounds < 1 || !(seconds > 0)) {
            throw new IllegalArgumentException("--rounds and --seconds must be more than 0");
        }
    }

    static List<BenchCase> casesOf(Scope scope, List<Experiment> external) {
        return experimentsOf(scope, external).stream()
                .flatMap(each -> each.cases().stream())
                .toList();
    }

    /** The size of a cluster, unless an experiment asks for one member. */
    int memberCount() {
        return layout.memberCount();
    }

    BenchMember target(BenchCluster cluster) throws IOException {
        return layout.loadsFollower() ? cluster.follower() : cluster.leader();
    }

    boolean usesWholeApi() {
        return store == null || !store.api().isKubernetes();
    }

    /** Another store is not asked for TLS, HTTP, learners, or requests outside its API. */
    static boolean supports(StoreFile store, BenchCase benchCase) {
        if (benchCase.name().startsWith("failover")) {
            return store.memberCount() >= MEMBER_COUNT;
        }
        if (benchCase.name().equals(RollingRestart.NAME)) {
            return store.memberCount() >= MEMBER_COUNT && !store.api().isKubernetes();
        }
        return store.api().isKubernetes()
                ? benchCase.name().matches("(range|kubernetes|start|idle).*")
                : !benchCase.name().matches(GoClient.CASES + "|pods.*|first-health|first-json|objects-.*");
    }

    /** Whether a case measures Kubernetes' traffic from the first request on, and so has no warm-up of its own. */
    boolean needsWarmClients() {
        return cases.stream().anyMatch(each -> each.name().matches("kubernetes-(first|new-.*)"));
    }

    /** The experiments that measure the cases of this plan. */
    List<Experiment> experiments() {
        return experimentsOf(Scope.LONG, external).stream()
                .filter(each -> !Collections.disjoint(each.cases(), cases))
                .toList();
    }

    /**
     * The experiments that measure some cases again under the same conditions. Those that share a cluster run all or
     * not at all, because each leaves data and compiled code to the next.
     */
    List<Experiment> experimentsFor(List<String> caseNames) {
        List<Experiment> all = experiments();
        List<Experiment> named = all.stream()
                .filter(each -> each.cases().stream().map(BenchCase::name).anyMatch(caseNames::contains))
                .toList();
        boolean needsSharedCluster = named.stream().anyMatch(Experiment::sharesCluster);
        return all.stream()
                .filter(each -> each.sharesCluster() ? needsSharedCluster : named.contains(each))
                .toList();
    }

    private static List<Experiment> experimentsOf(Scope scope, List<Experiment> external) {
        List<Experiment> experiments = new ArrayList<>();
        for (String operation : OPERATIONS) {
            experiments.add(RequestExperiments.closedLoop(operation, 1, 1));
            experiments.add(RequestExperiments.closedLoop(operation, 100, 10));
        }
        experiments.add(LifecycleExperiments.startAndFailover());
        if (scope != Scope.QUICK) {
            experiments.addAll(List.of(
                    KubernetesTraffic.updates(),
                    KubernetesTraffic.calmStart(),
                    RollingRestart.underLoad(),
                    LifecycleExperiments.silentLeader(),
                    LifecycleExperiments.idle(),
                    LifecycleExperiments.firstRequests(),
                    RequestExperiments.putOnBusyCores(),
                    RequestExperiments.readModifyWrite(),
                    RequestExperiments.keepAlives(),
                    SizeExperiments.watchers(10_000),
                    RequestExperiments.closedLoop("txn", 10, 10),
                    SizeExperiments.keys(1_000_000)));
            for (String operation : OPERATIONS) {
                Stream.of(500, 1000, 2000, 4000, 8000)
                        .forEach(rate -> experiments.add(RequestExperiments.openLoop(operation, rate)));
            }
        }
        experiments.addAll(external);
        if (scope == Scope.LONG) {
            experiments.addAll(List.of(KubernetesTraffic.soak(), LargeStoreExperiments.objects(10_000_000)));
        }
        if (scope.compareTo(Scope.GROWTH) >= 0) {
            Stream.of(10_000, 1_000_000).map(LargeStoreExperiments::objects).forEach(experiments::add);
            Stream.of(10_000, 100_000, 10_000_000).map(SizeExperiments::keys).forEach(experiments::add);
            Stream.of(1, 100).map(SizeExperiments::watchers).forEach(experiments::add);
            Stream.of(1_000, 10_000, 100_000).map(SizeExperiments::leases).forEach(experiments::add);
            Stream.of(100, 10_000, 1_000_000)
                    .map(RequestExperiments::putsOfSize)
                    .forEach(experiments::add);
        }
        return experiments;
    }
}
