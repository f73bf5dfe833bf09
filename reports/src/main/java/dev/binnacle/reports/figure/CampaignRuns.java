package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Selects the runs of campaigns by the file of their scenario and by their system. */
record CampaignRuns(List<RunDirectory> all) {
    static final String BINNACLE = "Binnacle";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    CampaignRuns {
        all = all.stream().filter(run -> !run.run().isBench()).toList();
    }

    /** Returns {@link #BINNACLE}, or a name with a version, such as {@code etcd 3.5.7}. */
    static String systemOf(RunDirectory run) {
        TestedSystem system = run.run().environment().systems().get(0);
        return system.name().equals("binnacle") ? BINNACLE : system.name() + " " + system.version();
    }

    /** Returns at least one run. */
    List<RunDirectory> of(String scenarioFile, String system) throws MissingRunsException {
        List<RunDirectory> runs = all.stream()
                .filter(run -> run.run().identity().title().startsWith("scenario " + scenarioFile + ","))
                .filter(run -> systemOf(run).equals(system))
                .toList();
        if (runs.isEmpty()) {
            throw new MissingRunsException("no run of " + scenarioFile + " on " + system);
        }
        return runs;
    }

    String newestEtcd() throws MissingRunsException {
        return all.stream()
                .map(CampaignRuns::systemOf)
                .filter(system -> system.startsWith("etcd "))
                .max(Comparator.comparing(CampaignRuns::numbersIn, Arrays::compare))
                .orElseThrow(() -> new MissingRunsException("no campaign on etcd"));
    }

    private static int[] numbersIn(String system) {
        return NUMBER.matcher(system)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }
}
