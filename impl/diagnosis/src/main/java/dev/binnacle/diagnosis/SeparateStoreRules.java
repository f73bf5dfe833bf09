package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClientTrial.TrialOutcome;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds endpoints that lead to separate stores although their ids fit together. Ids follow from the flags of the first
 * start, so machines that were started with the same defaults, or from copies of one data dir, have the same ids.
 */
record SeparateStoreRules(ClusterFacts before, ClusterFacts after) {
    /** An endpoint at which the same member has answered both readings. */
    private record SteadyEndpoint(Reading first, Reading last) {
        double least(DiagnosedMetric metric) {
            return Math.min(first.samples().value(metric), last.samples().value(metric));
        }

        double greatest(DiagnosedMetric metric) {
            return Math.max(first.samples().value(metric), last.samples().value(metric));
        }

        /** One process cannot show that at two endpoints, even if it restarts between the readings. */
        boolean differsThroughout(SteadyEndpoint other, DiagnosedMetric metric) {
            return least(metric) > other.greatest(metric) || other.least(metric) > greatest(metric);
        }

        /** A deposed leader may still call itself leader, but it serves no linearizable read. */
        boolean servesAsLeader() {
            return Stream.of(first, last)
                    .allMatch(reading -> reading.isOfLeader() && reading.trial().outcome() == TrialOutcome.SERVED);
        }
    }

    List<ClusterFinding> findings() {
        List<SteadyEndpoint> endpoints = after.readings().stream()
                .filter(last -> !last.memberId().isEmpty())
                .flatMap(last -> before.readings().stream()
                        .filter(first -> first.endpoint().equals(last.endpoint())
                                && first.memberId().equals(last.memberId()))
                        .map(first -> new SteadyEndpoint(first, last)))
                .toList();
        List<String> evidence = new ArrayList<>();
        for (int i = 1; i < endpoints.size(); i++) {
            SteadyEndpoint later = endpoints.get(i);
            endpoints.subList(0, i).stream()
                    .flatMap(earlier -> compare(earlier, later).stream())
                    .findFirst()
                    .ifPresent(evidence::add);
        }
        if (evidence.isEmpty()) {
            return List.of();
        }
        String urls = endpoints.stream().map(each -> each.last.endpoint()).collect(Collectors.joining(","));
        return List.of(
                ClusterFinding.of(FindingKind.SEPARATE_STORES, List.of(), "these endpoints lead to separate stores")
                        .with(Severity.CRITICAL)
                        .because(evidence)
                        .advising(
                                "Their clients see different data. Save a snapshot of each store, choose the one to keep, and send all clients to it. Then add the other machines to it as new members, with empty data dirs and peer URLs of their own.",
                                "etcdctl endpoint status -w table --endpoints " + Figures.shellWord(urls)));
    }

    private Optional<String> compare(SteadyEndpoint one, SteadyEndpoint other) {
        String both = one.last.endpoint() + " and " + other.last.endpoint();
        if (one.last.memberId().equals(other.last.memberId())) {
            return one.differsThroughout(other, DiagnosedMetric.PROCESS_START)
                            || one.differsThroughout(other, DiagnosedMetric.COMMITTED)
                    ? Optional.of(
                            both + " are different processes, and both answer as member " + one.last.memberId() + ".")
                    : Optional.empty();
        }
        return isListed(one) && isListed(other) && one.servesAsLeader() && other.servesAsLeader()
                ? Optional.of(both + " have both served reads as the leader, in both readings.")
                : Optional.empty();
    }

    /** An endpoint with an unknown id has a finding of its own. */
    private boolean isListed(SteadyEndpoint endpoint) {
        return after.listed().stream().anyMatch(member -> member.id().equals(endpoint.last.memberId()));
    }
}
