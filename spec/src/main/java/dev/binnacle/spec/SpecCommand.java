package dev.binnacle.spec;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.proof.Proof;
import dev.binnacle.spec.proof.ProofMutant;
import dev.binnacle.spec.proof.ProofReport;
import dev.binnacle.spec.refinement.CodeProof;
import dev.binnacle.spec.refinement.ProvedCode;
import dev.binnacle.spec.script.RunSearch;
import dev.binnacle.spec.script.ScriptRun;
import dev.binnacle.spec.smt.Export;
import dev.binnacle.spec.trace.TraceMerger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the TLA+ models with TLC, proves the safety of Raft, tests both with mutants, and checks traces. */
@Command(
        name = "spec",
        description = {
            "Checks the TLA+ specification with TLC. Without an option it checks the small models.",
            "Exits with 0 if every result is as expected, 1 if not, 2 for invalid arguments."
        },
        footer = {
            "",
            "Examples:",
            "  binnacle spec",
            "  binnacle spec --only raft-reads",
            "  binnacle spec --prove",
            "  binnacle spec --prove two-votes-a-term",
            "  binnacle spec --trace m1.trace m2.trace m3.trace"
        })
public final class SpecCommand extends Subcommand {
    /** The options exclude each other. */
    private static final class Selection {
        @Option(
                names = "--mutants",
                description = "Check the mutants: changed specifications in which TLC must find a violation.")
        private boolean hasMutants;

        @Option(names = "--all", description = "Check small and large models and mutants, and measure coverage.")
        private boolean hasAll;

        @Option(
                names = "--prove",
                arity = "0..1",
                fallbackValue = "",
                paramLabel = "<name>",
                description = {
                    "Prove that the models are safe, and that the Raft core and the gates follow their models.",
                    "With 'models', 'code', 'gates', or a part such as VoteRequest: only that.",
                    "With the name of a mutant: show why the proof fails with this mistake."
                })
        private @Nullable String proof;

        @Option(names = "--only", paramLabel = "<name>", description = "Check one model or mutant, with TLC's output.")
        private @Nullable String name;

        @Option(names = "--list", description = "List the models and mutants.")
        private boolean isListing;

        @Option(
                names = "--trace",
                arity = "1..*",
                paramLabel = "<file>",
                description = {
                    "Check traces of cores against the model of the proof: one file for each member, or one",
                    "with all lines in order. Prints the first line that the model rejects."
                })
        private List<Path> traces = List.of();
    }

    @ArgGroup
    private Selection selection = new Selection();

    @Option(
            names = "--voters",
            paramLabel = "<count>",
            description = "With --prove: the most voters in the proof of the code. Default: ${DEFAULT-VALUE}.")
    private int voterCountMax = CodeProof.Bounds.DEFAULT.voterCountMax();

    @Option(
            names = "--learners",
            paramLabel = "<count>",
            description = "With --prove: the most learners in the proof of the code. Default: ${DEFAULT-VALUE}.")
    private int learnerCountMax = CodeProof.Bounds.DEFAULT.learnerCountMax();

    @Option(
            names = "--smt",
            paramLabel = "<dir>",
            description = "With --prove: write every goal with its name as SMT-LIB. Each answer must be unsat.")
    private @Nullable Path scriptDirectory;

    @Option(names = "--page", paramLabel = "<file>", description = "Write the page of the run to this file.")
    private @Nullable Path pageFile;

    @Option(
            names = "--other-raft",
            description = "With --trace: require only Raft's rules, and not the habits of Binnacle's core.")
    private boolean isOtherRaft;

    @Option(names = "--tla", description = "With --trace: also replay the trace in Raft.tla, with TLC.")
    private boolean replaysTla;

    private final SpecTables tables = SpecTables.load();

    @Override
    public Integer call() {
        if ((isOtherRaft || replaysTla) && (selection.traces.isEmpty() || isOtherRaft == replaysTla)) {
            throw usageError("--other-raft and --tla need --trace, and exclude each other");
        }
        try {
            return runSelection();
        } catch (IllegalArgumentException e) { // a mistake in a trace, or in a file of the proofs
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private int runSelection() {
        if (selection.isListing) {
            return list();
        } else if (selection.name != null) {
            return checkOnly(selection.name);
        } else if (selection.proof != null) {
            return prove(selection.proof);
        } else if (!selection.traces.isEmpty()) {
            return checkTraces(selection.traces);
        } else if (selection.hasMutants) {
            return check(List.of(), tables.mutants());
        }
        return selection.hasAll ? check(tables.models(), tables.mutants()) : check(tables.smallModels(), List.of());
    }

    private int check(List<SpecModel> models, List<SpecMutant> mutants) {
        long startNs = System.nanoTime();
        int total = models.size() + mutants.size();
        int[] done = {0};
        Consumer<ModelCheckResult> progress = result -> {
            done[0]++;
            out().printf(Locale.ROOT, "[%2d/%d] %s%n", done[0], total, result.summary());
        };
        var checks = new CheckRunner(tables, !models.isEmpty());
        List<ModelCheckResult> modelResults = checks.models(models, progress, out()::println);
        List<ModelCheckResult> mutantResults = checks.mutants(mutants, progress);
        List<ModelCheckResult> all = new ArrayList<>(modelResults);
        all.addAll(mutantResults);
        List<ModelCheckResult> unexpected =
                all.stream().filter(result -> !result.isAsExpected()).toList();
        for (ModelCheckResult result : unexpected) {
            out().println();
            out().println(result.summary());
            out().println(result.report().output());
        }
        List<String> neverEvaluated = models.isEmpty() ? List.of() : new SpecCoverage(modelResults).neverEvaluated();
        neverEvaluated.forEach(place -> out().println("never evaluated: " + place));
        boolean isAsExpected = unexpected.isEmpty();
        out().printf(
                        Locale.ROOT,
                        "spec: %s: %d models, %d mutants, %d not as expected, %d expressions never evaluated, %.0f s%n",
                        isAsExpected ? "PASSED" : "FAILED",
                        models.size(),
                        mutants.size(),
                        unexpected.size(),
                        neverEvaluated.size(),
                        (System.nanoTime() - startNs) / 1e9);
        return isAsExpected ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private int checkOnly(String name) {
        Optional<SpecModel> model = tables.models().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
        Optional<SpecMutant> mutant = tables.mutants().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
        if (model.isEmpty() && mutant.isEmpty()) {
            throw usageError("unknown model or mutant " + name + "; --list prints their names");
        }
        var checks = new CheckRunner(tables, false);
        Consumer<ModelCheckResult> progress = result -> {
            out().println(result.report().output());
            out().println(result.summary());
        };
        List<ModelCheckResult> results = model.isPresent()
                ? checks.models(List.of(model.get()), progress, out()::println)
                : checks.mutants(List.of(mutant.orElseThrow()), progress);
        return results.get(0).isAsExpected() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private int prove(String name) {
        if (voterCountMax < 1 || learnerCountMax < 1) {
            throw usageError("--voters and --learners must be at least 1");
        }
        List<ProvedCode> proved = name.equals("gates") ? ProvedCode.gates() : List.of(ProvedCode.values());
        var code = CodeProof.ofClassPath(proved, new CodeProof.Bounds(voterCountMax, learnerCountMax));
        code.reportProgressTo(out()::println);
        var export = new Export(scriptDirectory);
        boolean isProved;
        if (code.partNames().contains(name)) {
            isProved = print(code.prove(List.of(name), export), export);
        } else if (name.equals("code") || name.equals("gates")) {
            isProved = print(code.proveAll(export), export);
        } else if (name.isEmpty() || name.equals("models")) {
            isProved = proveModels(export);
            isProved &= name.equals("models") || print(code.proveAll(export), export);
        } else {
            return explain(name);
        }
        return isProved ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private boolean print(CodeProof.Report report, Export export) {
        export.writeOtherFailures("code", report.failuresWithoutGoal());
        report.failures().forEach(failure -> out().println(SourceLines.addTo(failure)));
        if (!report.assumed().isEmpty()) {
            searchForRun(report.assumed());
        }
        out().println("spec: code, voters up to " + voterCountMax + ", learners up to " + learnerCountMax + ": "
                + report.summary());
        return report.isProved();
    }

    /** The values of a violation need not be reachable, so only a run shows that the code is wrong. */
    private void searchForRun(List<String> assumed) {
        out().println("\nSearching for a run of this code that breaks safety or throws ...");
        Optional<ScriptRun> run = RunSearch.find(out()::println);
        if (run.isEmpty()) {
            out().println("No run was found in " + RunSearch.extent() + "; these contracts were assumed:");
            assumed.forEach(each -> out().println("  " + each));
            out().println("If the code is right, strengthen one of them, or the invariant that it keeps, so that it"
                    + " excludes the values above.");
            return;
        }
        Path page = pageFile == null ? Path.of("proof-failure.html") : pageFile;
        try {
            run.get().report(page).forEach(out()::println);
        } catch (IOException e) {
            out().println("A run was found, but " + page + " cannot be written: " + e);
        }
    }

    private boolean proveModels(Export export) {
        boolean isProved = true;
        for (Proof proof : Proof.all()) {
            ProofReport report = proof.prove(export);
            report.failures().forEach(out()::println);
            if (report.isProved()) {
                for (Conjunct property : proof.model().safety()) {
                    out().printf("%-24s %s%n", property.name(), property.meaning());
                }
            }
            out().println("spec: " + proof.name() + ": " + report.summary());
            isProved &= report.isProved();
        }
        return isProved;
    }

    private int explain(String mutantName) {
        ProofMutant mutant = proofMutants()
                .filter(each -> each.name().equals(mutantName))
                .findFirst()
                .orElseThrow(
                        () -> usageError("unknown mutant of the proof " + mutantName + "; --list prints their names"));
        out().print(mutant.explain());
        return ExitCodes.SUCCESS;
    }

    private static Stream<ProofMutant> proofMutants() {
        return Proof.all().stream().flatMap(proof -> proof.mutants().stream());
    }

    private int checkTraces(List<Path> files) {
        var _ = ProofModel.load("raft"); // reports a mistake in the model before a judge meets it
        try {
            if (isOtherRaft) {
                return checkOtherTraces(files);
            }
            TraceCheck.TraceCheckResult result = TraceCheck.check(files, replaysTla, pageFile);
            out().println("spec: " + result.summary());
            if (!result.isAccepted()) {
                out().println("If this is not a trace of Binnacle, add --other-raft.");
            }
            if (pageFile != null) {
                out().println("page: " + pageFile);
            }
            return result.isAccepted() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
        } catch (IOException e) {
            throw usageError("cannot "
                    + (pageFile != null && String.valueOf(e.getMessage()).startsWith(pageFile.toString())
                            ? "write "
                            : "read ")
                    + e.getMessage());
        }
    }

    private int checkOtherTraces(List<Path> files) throws IOException {
        var check = new OtherTraceCheck(TraceMerger.read(files));
        out().println("spec: " + check.summary());
        if (pageFile != null) {
            out().println("page: " + Files.writeString(pageFile, check.html()));
        }
        return check.exitCode();
    }

    private int list() {
        for (SpecModel model : tables.models()) {
            out().printf("%-34s %-6s %s%n", model.name(), model.isSmall() ? "small" : "large", model.purpose());
        }
        for (SpecMutant mutant : tables.mutants()) {
            out().printf("%-34s mutant %s%n", mutant.name(), mutant.mistake());
        }
        proofMutants()
                .forEach(mutant -> out().printf("%-34s mutant of the proof: %s%n", mutant.name(), mutant.mistake()));
        CodeProof.ofClassPath(CodeProof.Bounds.DEFAULT)
                .partNames()
                .forEach(part -> out().printf("%-34s part of the proof of the code%n", part));
        return ExitCodes.SUCCESS;
    }
}
