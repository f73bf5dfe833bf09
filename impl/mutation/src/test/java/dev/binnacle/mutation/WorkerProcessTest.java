package dev.binnacle.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.mutation.worker.CheckOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class WorkerProcessTest {
    private static final String EXAMPLE = MutatedExample.class.getName();
    private static final long NO_LIMIT_MS = 600_000;

    @TempDir
    private Path folder;

    private WorkerProcess worker;

    @BeforeEach
    void createWorker() throws IOException {
        worker = new WorkerProcess(
                folder,
                Path.of("").toAbsolutePath(),
                List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                List.of("tests", "target/test-classes"));
    }

    @AfterEach
    void closeWorker() {
        worker.close();
    }

    @Test
    void only_the_test_that_hits_the_probe_detects_the_mutant() throws IOException {
        GeneratedMutant mutant = mutant("conditionals-boundary");
        var probed = Map.of(EXAMPLE, ProbeWriter.withProbes(MutantGenerator.original(EXAMPLE), Map.of(7, mutant)));

        assertThat(run("far", probed, NO_LIMIT_MS).hits()).isEmpty();
        assertThat(run("boundary", probed, NO_LIMIT_MS).hits()).isEqualTo(Map.of(7, 1L));
        assertThat(run("far", mutated(mutant), NO_LIMIT_MS).failure()).isEmpty();
        assertThat(run("boundary", mutated(mutant), NO_LIMIT_MS).failure()).isEqualTo("AssertionFailedError");
        assertThat(run("boundary", Map.of(), NO_LIMIT_MS).failure()).isEmpty();
    }

    @Test
    void an_endless_loop_ends_when_its_processor_time_is_used_up() throws IOException {
        assertThat(run("loop", mutated(mutant("math")), 100).failure()).isEqualTo(CheckOutcome.ENDLESS);
        assertThat(run("loop", Map.of(), NO_LIMIT_MS).failure()).isEmpty();
    }

    @Test
    void a_record_can_be_replaced_again_and_again() throws IOException {
        String name = "dev.binnacle.store.watch.WatchResponse$WatchedEvent";
        List<GeneratedMutant> mutants = new MutantGenerator().of(List.of(name), Path.of("../store/src/main/java"));
        assertThat(mutants).isNotEmpty();

        for (GeneratedMutant mutant : mutants) {
            byte[] probed = ProbeWriter.withProbes(MutantGenerator.original(name), Map.of(0, mutant));
            byte[] mutated = ProbeWriter.stoppable(new MutantGenerator().mutated(mutant), mutant);

            assertThat(run("far", Map.of(name, probed), NO_LIMIT_MS).failure()).isEmpty();
            assertThat(run("far", Map.of(name, mutated), NO_LIMIT_MS).failure()).isEmpty();
            assertThat(run("far", Map.of(), NO_LIMIT_MS).failure()).isEmpty();
        }
    }

    private static GeneratedMutant mutant(String operator) throws IOException {
        return MutantGeneratorTest.exampleMutants().stream()
                .filter(mutant -> mutant.id().contains(operator))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, byte[]> mutated(GeneratedMutant mutant) {
        return Map.of(EXAMPLE, ProbeWriter.stoppable(new MutantGenerator().mutated(mutant), mutant));
    }

    private CheckOutcome run(String method, Map<String, byte[]> replaced, long cpuMsMax) throws IOException {
        String test = "[engine:junit-jupiter]/[class:" + ExampleChecks.class.getName() + "]/[method:" + method + "()]";
        return worker.run(test, replaced, cpuMsMax, NO_LIMIT_MS);
    }
}
