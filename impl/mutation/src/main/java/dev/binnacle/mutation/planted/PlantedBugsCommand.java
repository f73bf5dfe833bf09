package dev.binnacle.mutation.planted;

import static java.nio.file.StandardOpenOption.APPEND;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.mutation.ProjectLayout;
import dev.binnacle.mutation.planted.BugCheck.CheckKind;
import dev.binnacle.mutation.planted.PatchCompiler.Patch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the catalogue of the checkout in the working directory. */
@Command(
        name = "planted-bugs",
        description = {
            "Plants the bugs of " + Catalogue.FOLDER + ", and runs the checks that must find them.",
            "Exits with 0 if each check finds its bug, 1 if one does not, 2 for invalid arguments or entries."
        })
public final class PlantedBugsCommand extends Subcommand {
    private static final List<CheckKind> NEED_MORE_THAN_A_BUILD = List.of(CheckKind.THREADS, CheckKind.CAMPAIGN);

    @Parameters(
            arity = "0..1",
            paramLabel = "<regex>",
            description = "Only the entries whose FILE/NAME contains a match, such as wal.txt.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--checks",
            split = ",",
            paramLabel = "<kind>",
            description = "Only these of ${COMPLETION-CANDIDATES} (default: all but threads and campaign).")
    private List<CheckKind> kinds = new ArrayList<>();

    @Option(names = "--gate", description = "Only tests, scenarios, and simulations with a budget of at most 20 seeds.")
    private boolean isGate;

    @Option(
            names = "--measure",
            paramLabel = "<n>",
            description = "Run at least this many seeds, and count those that show the bug.")
    private int seedCountMin;

    @Option(
            names = "--record",
            description = "Keep the scenario that finds each bug of the simulation in " + KeptScenarios.TABLE + ".")
    private boolean isRecording;

    @Option(names = "--backend", paramLabel = "<name>", description = "The backend of campaigns (default: auto).")
    private String backend = "auto";

    private final ProjectLayout layout = new ProjectLayout(Path.of("").toAbsolutePath());

    private record PlannedTrial(PlantedBug bug, BugCheck check) {}

    @Override
    public Integer call() throws IOException {
        if (isRecording && seedCountMin > 0) {
            throw usageError("--record cannot be combined with --measure");
        }
        List<PlantedBug> bugs = selectedBugs();
        List<PlannedTrial> plan = bugs.stream()
                .flatMap(bug ->
                        bug.checks().stream().filter(this::isSelected).map(check -> new PlannedTrial(bug, check)))
                .sorted(Comparator.comparing(
                                (PlannedTrial trial) -> trial.check().kind())
                        .thenComparing(trial -> trial.check().subject()))
                .toList();
        if (plan.isEmpty()) {
            throw usageError("no entry in " + Catalogue.FOLDER + " has such a name and such a check");
        }
        Path folder =
                Files.createTempDirectory(Files.createDirectories(layout.root().resolve("target/planted-bugs")), "run");
        Path report = Files.writeString(folder.resolve("report.tsv"), "result\tmutant\tcheck\tseconds\tdetails\n");
        List<String> missed = new ArrayList<>();
        var kept = new KeptScenarios(layout.root().resolve(KeptScenarios.TABLE), isRecording);
        try (var compiler = new PatchCompiler(layout, folder);
                var runs = new PatchedRuns(layout, folder, backend)) {
            for (PlannedTrial planned : plan) {
                long startMs = System.currentTimeMillis();
                BugTrial trial = run(planned.bug(), planned.check(), compiler, runs, kept);
                String row = rowOf(planned, trial, System.currentTimeMillis() - startMs);
                out().println(row);
                Files.writeString(report, row + "\n", APPEND);
                if (!trial.isFound()) {
                    missed.add(planned.bug().name());
                }
            }
        }
        if (!kept.searched().isEmpty()) {
            out().println(kept.searched().size() + " checks had to search the seeds; "
                    + (isRecording
                            ? "commit their scenarios in " + KeptScenarios.TABLE
                            : "--record keeps their scenarios"));
        }
        out().println((missed.isEmpty() ? "PASSED: " : "FAILED for " + missed + ": ") + (plan.size() - missed.size())
                + " of " + plan.size() + " checks found their bug; see " + report);
        return missed.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private List<PlantedBug> selectedBugs() throws IOException {
        try {
            return Catalogue.read(layout.root().resolve(Catalogue.FOLDER)).stream()
                    .filter(bug -> only.matcher(bug.file() + "/" + bug.name()).find())
                    .toList();
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private boolean isSelected(BugCheck check) {
        return (kinds.isEmpty() ? !NEED_MORE_THAN_A_BUILD.contains(check.kind()) : kinds.contains(check.kind()))
                && (!isGate || check.isInGate());
    }

    private BugTrial run(PlantedBug bug, BugCheck check, PatchCompiler compiler, PatchedRuns runs, KeptScenarios kept)
            throws IOException {
        try {
            Patch control = compiler.compile(bug.setup().isEmpty() ? "no.bug" : bug.name() + ".setup", bug.setup());
            Patch planted = compiler.compile(bug.name(), bug.edits());
            if (check.keepsScenario() && seedCountMin == 0) {
                return kept.run(
                        bug.name(),
                        check,
                        (each, seed, hasBug) -> runs.failureOf(each, seed, hasBug ? planted : control));
            }
            return BugTrial.run(
                    check,
                    check.kind().hasSeeds() ? seedCountMin : 0,
                    seed -> runs.failureOf(check, seed, control),
                    seed -> runs.failureOf(check, seed, planted));
        } catch (IllegalArgumentException e) {
            return new BugTrial(0, false, String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    private static String rowOf(PlannedTrial planned, BugTrial trial, long durationMs) {
        return String.join(
                "\t",
                trial.isFound() ? "found" : "NOT FOUND",
                planned.bug().name(),
                planned.check().kind().toString(),
                String.format(Locale.ROOT, "%.1f", durationMs / 1000.0),
                trial.details());
    }
}
