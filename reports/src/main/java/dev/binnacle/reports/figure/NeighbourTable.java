package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The worst wait of a well-behaved client beside each kind of generated client, on Binnacle and on the newest etcd. */
final class NeighbourTable {
    private static final String PREFIX = "neighbour-";
    private static final long TARGET_MS = 250;

    private NeighbourTable() {}

    /**
     * Only seeds that both systems have run count. A missed target is shown, but only a run that is not VALID is a
     * problem.
     */
    static Figure of(CampaignRuns campaigns) throws MissingRunsException {
        CampaignRuns runs = new CampaignRuns(campaigns.all().stream()
                .filter(run -> checks(run).findAny().isPresent())
                .toList());
        String etcd = runs.newestEtcd();
        List<RunDirectory> ours = paired(runs, CampaignRuns.BINNACLE, etcd);
        List<RunDirectory> theirs = paired(runs, etcd, CampaignRuns.BINNACLE);
        if (ours.isEmpty()) {
            throw new MissingRunsException("no seed of the workload neighbours has run on both systems");
        }
        StringBuilder table = new StringBuilder(Markdown.tableHead(
                "neighbour",
                CampaignRuns.BINNACLE,
                Markdown.text(etcd),
                "at most " + TARGET_MS + " ms",
                "at most etcd's"));
        for (String kind : ours.stream()
                .flatMap(NeighbourTable::checks)
                .map(ValidatorResult::name)
                .distinct()
                .toList()) {
            OptionalLong ourMs = worstMs(ours, kind);
            OptionalLong theirMs = worstMs(theirs, kind);
            table.append(Markdown.row(List.of(
                    Markdown.text(kind.substring(PREFIX.length()).replace('-', ' ')),
                    cell(ourMs),
                    cell(theirMs),
                    isAtMost(ourMs, OptionalLong.of(TARGET_MS)),
                    isAtMost(ourMs, theirMs))));
        }
        List<String> seeds = ours.stream()
                .map(run -> String.valueOf(run.run().identity().seed()))
                .distinct()
                .toList();
        table.append(seeds.size() == 1 ? "\nThe runs have the seed " : "\nThe runs have the seeds ")
                .append(String.join(", ", seeds))
                .append(".\n");
        return new Figure(
                table.toString(),
                Map.of(),
                ours.stream()
                        .filter(run -> run.run().verdict() != RunVerdict.VALID)
                        .map(run -> run.run().identity().title() + " is "
                                + run.run().verdict())
                        .toList());
    }

    private static Stream<ValidatorResult> checks(RunDirectory run) {
        return run.run().validators().stream().filter(check -> check.name().startsWith(PREFIX));
    }

    private static List<RunDirectory> paired(CampaignRuns runs, String system, String otherSystem) {
        return runs.all().stream()
                .filter(run -> CampaignRuns.systemOf(run).equals(system))
                .filter(run -> runs.all().stream()
                        .anyMatch(other -> CampaignRuns.systemOf(other).equals(otherSystem)
                                && jobOf(other).equals(jobOf(run))))
                .toList();
    }

    private static String jobOf(RunDirectory run) {
        return run.run().identity().seed() + " "
                + checks(run).map(ValidatorResult::name).toList();
    }

    /** Empty unless the client was served in all runs. */
    private static OptionalLong worstMs(List<RunDirectory> runs, String kind) {
        return runs.stream()
                        .flatMap(NeighbourTable::checks)
                        .anyMatch(check -> check.name().equals(kind) && check.verdict() != RunVerdict.VALID)
                ? OptionalLong.empty()
                : runs.stream()
                        .flatMap(run -> run.latencies().stream())
                        .filter(latency -> latency.tag().equals(kind))
                        .mapToLong(latency -> latency.histogram().getMaxValue() / 1_000)
                        .max();
    }

    private static String cell(OptionalLong ms) {
        return ms.isPresent() ? Markdown.count(ms.getAsLong()) + " ms" : "not passed";
    }

    private static String isAtMost(OptionalLong ms, OptionalLong limitMs) {
        if (ms.isPresent() && limitMs.isEmpty()) {
            return "-";
        }
        return ms.isPresent() && ms.getAsLong() <= limitMs.getAsLong() ? "yes" : "**no**";
    }
}
