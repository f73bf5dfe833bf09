package dev.binnacle.harness.injection;

import dev.binnacle.harness.cluster.Cluster;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The cluster in which faults are injected.
 *
 * @param leader the last known leader
 * @param random for targets that the scenario leaves open
 */
public record FaultContext<C extends Cluster>(C cluster, Supplier<Optional<String>> leader, Random random) {}
