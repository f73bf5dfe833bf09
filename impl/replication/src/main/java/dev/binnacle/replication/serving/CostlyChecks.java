package dev.binnacle.replication.serving;

import dev.binnacle.replication.rules.Observation;
import dev.binnacle.replication.runtime.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The last results of the checks of the backup and the volume, which are too costly for each round. */
final class CostlyChecks {
    private final Map<Observation, Result> results = new EnumMap<>(Observation.class);

    private record Result(Optional<Evidence> obstacle, long atNs) {}

    /** A check that has found an obstacle is repeated after the interval. One that has found none stands. */
    Optional<Evidence> get(
            Observation observation, Duration interval, Clock clock, Supplier<Optional<Evidence>> check) {
        Result last = results.get(observation);
        boolean isDue = last == null
                || (last.obstacle.isPresent()
                        && Duration.ofNanos(clock.nowNs() - last.atNs).compareTo(interval) >= 0);
        return last == null || isDue ? put(observation, check.get(), clock) : last.obstacle;
    }

    Optional<Evidence> put(Observation observation, Optional<Evidence> obstacle, Clock clock) {
        results.put(observation, new Result(obstacle, clock.nowNs()));
        return obstacle;
    }
}
