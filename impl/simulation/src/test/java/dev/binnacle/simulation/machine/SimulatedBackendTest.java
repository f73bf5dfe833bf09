package dev.binnacle.simulation.machine;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.DurableBackendContract;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The stand-in keeps the contract that the tests of {@code impl/backend} demand of the native engine. */
class SimulatedBackendTest extends DurableBackendContract {
    private final Map<String, SimulatedDatabase> disks = new HashMap<>();
    private final QuietSurroundings surroundings = new QuietSurroundings();
    private final SimulationRandom random = new SimulationRandom(Seeds.of(1));

    @Override
    protected DurableBackend open(String disk) {
        return new SimulatedBackend(disks.computeIfAbsent(disk, name -> new SimulatedDatabase()), surroundings);
    }

    @Override
    protected void crash(String disk, DurableBackend running) {
        Objects.requireNonNull(disks.get(disk)).crash(random);
    }

    @Override
    protected <T> T await(CompletableFuture<T> result) {
        return surroundings.await(result);
    }
}
