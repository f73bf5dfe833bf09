package dev.binnacle.mutation.worker;

import dev.binnacle.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The seeds of the simulation from 1 to {@code count}. */
record SeedSuite(long count) implements CheckSuite {
    @Override
    public List<String> names() {
        return LongStream.rangeClosed(1, count).mapToObj(Long::toString).toList();
    }

    @Override
    public Optional<String> run(String name) {
        return Optional.of(Simulation.run(Long.parseLong(name)).violatedProperty())
                .filter(property -> !property.isEmpty());
    }
}
