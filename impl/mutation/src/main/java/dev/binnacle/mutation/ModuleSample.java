package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.Probes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a sample that comes from one module, and is judged by that module's minimum. The modules of one run
 * share the runs of the checks without a mutant.
 */
record ModuleSample(String name, int mutantCount, int percentMin) {
    /**
     * @param arguments each is the name of a module, with or without {@code =COUNT}
     * @throws IllegalArgumentException if one is not
     */
    static List<ModuleSample> parse(List<String> arguments, int defaultCount, Map<String, Integer> minimums) {
        List<ModuleSample> samples = new ArrayList<>();
        for (String argument : arguments) {
            String name = argument.replaceFirst("=[1-9][0-9]{0,5}$", "");
            Integer minimum = minimums.get(name);
            if (minimum == null) {
                throw new IllegalArgumentException("--module must be one of " + minimums.keySet()
                        + ", with or without a positive number as in raft=100, but is " + argument);
            } else if (samples.stream().anyMatch(sample -> sample.name.equals(name))) {
                throw new IllegalArgumentException("--module names " + name + " twice");
            }
            int count = name.equals(argument) ? defaultCount : Integer.parseInt(argument.substring(name.length() + 1));
            samples.add(new ModuleSample(name, count, minimum));
        }
        if (samples.stream().mapToInt(ModuleSample::mutantCount).sum() > Probes.COUNT_MAX) {
            throw new IllegalArgumentException("the modules may have at most " + Probes.COUNT_MAX + " mutants in all");
        }
        return samples;
    }

    boolean has(GeneratedMutant mutant) {
        return mutant.id().startsWith(name + "/");
    }

    List<GeneratedMutant> draw(List<GeneratedMutant> all, long seed) {
        return MutantGenerator.sample(all.stream().filter(this::has).toList(), seed, mutantCount);
    }

    /** Describes the failure if this module's part of the score is below its minimum. */
    Optional<String> shortfall(MutationScore score) {
        var own = new MutationScore(
                score.rows().stream().filter(row -> has(row.mutant())).toList());
        return own.totalPercent() < percentMin
                ? Optional.of(
                        "in " + name + ", the simulation and the unit tests detect less than " + percentMin + " %")
                : Optional.empty();
    }
}
