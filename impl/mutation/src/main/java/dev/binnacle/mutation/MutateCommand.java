package dev.binnacle.mutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.mutation.worker.Probes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the mutation score of the checkout in the working directory. */
@Command(
        name = "mutation-score",
        description = {
            "Runs a random sample of generated mutants against the simulation, and the survivors against the unit tests.",
            "The same command goes on where an interrupted run has stopped.",
            "Exits with 0 if the scores reach their minimums, 1 if they do not or a check fails without a mutant, 2 for invalid arguments."
        })
public final class MutateCommand extends Subcommand {
    @Option(names = "--sample", paramLabel = "<n>", description = "Number of mutants (default: ${DEFAULT-VALUE}).")
    private int mutantCount = 400;

    @Option(names = "--seed", paramLabel = "<n>", description = "Selects the sample (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--only",
            paramLabel = "<regex>",
            description = "Draw only from the mutants whose id contains a match, such as node/leases.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--module",
            paramLabel = "<name>[=<n>]",
            split = ",",
            description = "Draw a sample from each of these modules, and fail if one is below its minimum in "
                    + MinimumScores.FILE + ". A number takes the place of --sample.")
    private List<String> modules = List.of();

    @Option(
            names = "--runs",
            paramLabel = "<n>",
            description = "Use the seeds of the simulation from 1 to this one (default: ${DEFAULT-VALUE}).")
    private int seedCount = 240;

    @Option(
            names = "--tries",
            paramLabel = "<n>",
            description = "Limit of those seeds that run with one mutant (default: ${DEFAULT-VALUE}).")
    private int triedCountMax = 15;

    @Option(names = "--no-tests", description = "Run only the simulation.")
    private boolean skipsTests;

    @Option(names = "--list", description = "Print the sample, and run nothing.")
    private boolean isListing;

    @Option(
            names = "--min-simulation",
            paramLabel = "<percent>",
            description = "Fail if the simulation detects less (default: 0).")
    private double simulationPercentMin;

    @Option(
            names = "--min-total",
            paramLabel = "<percent>",
            description = "Fail if the simulation and the unit tests together detect less (default: 0).")
    private double totalPercentMin;

    private final Path root = Path.of("").toAbsolutePath();

    @Override
    public Integer call() throws IOException {
        if (mutantCount < 1 || mutantCount > Probes.COUNT_MAX || seedCount < 1 || triedCountMax < 1) {
            throw usageError("--sample, --runs and --tries must be positive, and --sample at most " + Probes.COUNT_MAX);
        }
        Set<String> equivalent;
        List<ModuleSample> chosen;
        try {
            equivalent = EquivalentMutants.parse(Files.readString(root.resolve(EquivalentMutants.FILE)));
            chosen = ModuleSample.parse(
                    modules, mutantCount, MinimumScores.parse(Files.readString(root.resolve(MinimumScores.FILE))));
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
        if (!chosen.isEmpty() && !only.pattern().isEmpty()) {
            throw usageError("a minimum holds for a whole module; give either --module or --only");
        }
        List<GeneratedMutant> all = new MutantGenerator().all(root);
        List<GeneratedMutant> matching = all.stream()
                .filter(mutant -> only.matcher(mutant.id()).find())
                .filter(mutant -> chosen.isEmpty() || chosen.stream().anyMatch(module -> module.has(mutant)))
                .toList();
        if (matching.isEmpty()) {
            throw usageError("--only matches no mutant; --list prints their ids");
        }
        Set<String> ids = all.stream().map(GeneratedMutant::id).collect(Collectors.toSet());
        equivalent.stream()
                .filter(id -> !ids.contains(id))
                .forEach(id -> err().println("no longer exists; delete it from " + EquivalentMutants.FILE + ": " + id));
        List<GeneratedMutant> sample = chosen.isEmpty()
                ? MutantGenerator.sample(matching, seed, mutantCount)
                : chosen.stream()
                        .flatMap(module -> module.draw(all, seed).stream())
                        .toList();
        if (isListing) {
            sample.forEach(mutant -> out().println(mutant.id() + "\t" + mutant.description()));
            return ExitCodes.SUCCESS;
        }
        return measure(sample, matching.size(), equivalent, chosen);
    }

    private int measure(
            List<GeneratedMutant> sample, int populationCount, Set<String> equivalent, List<ModuleSample> chosen)
            throws IOException {
        Path folder = Files.createDirectories(root.resolve("target/mutation-score/" + fingerprint(sample)));
        err().println("results: " + folder);
        SampleRun run = new SampleRun(root, folder, sample, err());
        Map<GeneratedMutant, MutantFate> simulated = run.simulate(seedCount, triedCountMax);
        List<GeneratedMutant> survivors = sample.stream()
                .filter(mutant ->
                        !simulated.getOrDefault(mutant, MutantFate.NOT_REACHED).isDetected())
                .toList();
        Map<GeneratedMutant, MutantFate> tested = skipsTests ? Map.of() : run.test(survivors);
        var score = new MutationScore(sample.stream()
                .map(mutant -> new MutationScore.Row(
                        mutant,
                        simulated.getOrDefault(mutant, MutantFate.NOT_REACHED),
                        tested.getOrDefault(mutant, MutantFate.NOT_REACHED),
                        equivalent.contains(mutant.id())))
                .toList());
        String report = "Sample " + seed + ": " + sample.size() + " of " + populationCount
                + " mutants, each with at most " + triedCountMax + " of the seeds 1 to " + seedCount
                + (skipsTests ? ", without unit tests" : "") + ".\n\n" + score.tables();
        Files.writeString(folder.resolve("score.md"), report);
        Files.writeString(folder.resolve("mutants.tsv"), score.details());
        out().println(report);
        out().println("each mutant: " + folder.resolve("mutants.tsv"));
        List<String> problems = problems(score, run.failingChecks());
        chosen.forEach(module -> module.shortfall(score).ifPresent(problems::add));
        problems.forEach(out()::println);
        return problems.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private List<String> problems(MutationScore score, List<String> failingChecks) {
        List<String> problems = new ArrayList<>();
        failingChecks.forEach(check -> problems.add("fails without a mutant, and was not used: " + check));
        score.rows().stream()
                .filter(row -> row.isListed() && row.isDetected())
                .forEach(row -> problems.add(
                        "listed as equivalent, but detected: " + row.mutant().id()));
        if (score.simulationPercent() < simulationPercentMin) {
            problems.add("the simulation detects less than " + simulationPercentMin + " %");
        }
        if (score.totalPercent() < totalPercentMin) {
            problems.add("the simulation and the unit tests detect less than " + totalPercentMin + " %");
        }
        return problems;
    }

    /** Saved results are valid for the same sample, limits and classes. */
    private String fingerprint(List<GeneratedMutant> sample) throws IOException {
        CRC32 sum = new CRC32();
        sum.update((seedCount + " " + triedCountMax).getBytes(UTF_8));
        sample.forEach(mutant -> sum.update(mutant.id().getBytes(UTF_8)));
        try (Stream<Path> files = Files.walk(root.resolve("impl"))) {
            for (Path file : files.filter(each -> each.toString().matches(".*/target/(test-)?classes/.*\\.class"))
                    .sorted()
                    .toList()) {
                sum.update(Files.readAllBytes(file));
            }
        }
        return seed + "-" + Long.toHexString(sum.getValue());
    }
}
