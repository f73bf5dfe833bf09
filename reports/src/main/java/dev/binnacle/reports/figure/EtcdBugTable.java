package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The table of etcd's bugs. It has no problems if two thirds of the runs on each affected release show the symptom of
 * the bug, and all runs of the same scenario on the fixed release, on the newest etcd and on Binnacle are VALID.
 */
final class EtcdBugTable {
    private final CampaignRuns runs;
    private final Path listFile;
    private final Set<String> problems = new LinkedHashSet<>();
    private int foundCount;

    /** @param listFile relative to the page; the scenarios are beside it */
    EtcdBugTable(CampaignRuns runs, Path listFile) {
        this.runs = runs;
        this.listFile = listFile;
    }

    Figure figure(List<EtcdBug> bugs) throws MissingRunsException {
        String newest = runs.newestEtcd();
        StringBuilder table = new StringBuilder(Markdown.tableHead(
                "issue",
                "bug, with a link to its scenario",
                "affected release",
                "time to find",
                "fixed release",
                Markdown.text(newest),
                CampaignRuns.BINNACLE));
        for (EtcdBug bug : bugs) {
            List<String> cells = new ArrayList<>();
            cells.add("[" + bug.issue() + "](https://github.com/etcd-io/etcd/issues/" + bug.issue() + ")");
            cells.add("[" + bug.description() + "](" + listFile.resolveSibling(bug.scenario()) + ")");
            cells.addAll(findings(bug));
            cells.add(bug.fixed() + ": " + verdict(bug, "etcd " + bug.fixed()));
            cells.add(verdict(bug, newest));
            cells.add(verdict(bug, CampaignRuns.BINNACLE));
            table.append(Markdown.row(cells));
        }
        String summary = "**Campaigns find " + foundCount + " bugs**, each in at least two of three runs.\n\n";
        return new Figure(summary + table, Map.of(), List.copyOf(problems));
    }

    /** Returns the cells for the affected release and for the time. */
    private List<String> findings(EtcdBug bug) throws MissingRunsException {
        List<RunDirectory> attempts = runs.of(bug.scenario(), "etcd " + bug.affected());
        long findingCount =
                attempts.stream().filter(run -> bug.isFoundBy(run.run())).count();
        String share = "found in " + findingCount + " of " + attempts.size();
        if (findingCount >= 2 && 3 * findingCount >= 2L * attempts.size()) {
            foundCount++;
        } else {
            problems.add("issue " + bug.issue() + " was " + share + " runs of " + bug.scenario());
        }
        long totalMs = attempts.stream()
                .mapToLong(run -> run.run().timing().durationMs())
                .sum();
        String time = findingCount == 0 ? "" : Math.round(totalMs / 1e3 / findingCount) + " s";
        return List.of(bug.affected() + ": " + share, time);
    }

    private String verdict(EtcdBug bug, String system) throws MissingRunsException {
        List<RunDirectory> attempts = runs.of(bug.scenario(), system);
        RunVerdict worst = RunVerdict.worst(
                attempts.stream().map(run -> run.run().verdict()).toList());
        if (worst == RunVerdict.VALID) {
            return worst.toString();
        }
        problems.add(bug.scenario() + " is " + worst + " on " + system);
        return "**" + worst + "**";
    }
}
