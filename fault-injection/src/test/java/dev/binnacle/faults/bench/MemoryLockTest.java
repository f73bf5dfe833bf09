package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLockTest {
    @Test
    void each_release_of_etcd_gets_the_flag_that_it_knows() {
        assertThat(MemoryLock.flagIn("  --memory-mlock\n    Enable")).contains("--memory-mlock");
        assertThat(MemoryLock.flagIn("  --experimental-memory-mlock\n")).contains("--experimental-memory-mlock");
        assertThat(MemoryLock.flagIn("  --name 'default'\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "unlimited, 0000000000000000, 0 1000 1, true",
        "8388608, 000001ffffffffff, 0 0 4294967295, true",
        "8388608, 000001ffffffffff, 0 1000 1, false",
        "8388608, 00000000a80425fb, 0 0 4294967295, false"
    })
    void memory_is_locked_only_where_no_limit_would_end_etcd(
            String limit, String capabilities, String userIdMap, boolean isAllowed) {
        assertThat(MemoryLock.isAllowed(
                        List.of("Max locked memory         " + limit + "    unlimited    bytes"),
                        List.of("CapBnd:\t000001ffffffffff", "CapEff:\t" + capabilities),
                        "    " + userIdMap + "\n"))
                .isEqualTo(isAllowed);
    }

    @Test
    void starts_and_stores_that_grow_or_are_very_large_are_measured_without_it() {
        assertThat(MemoryLock.appliesTo(largeCluster(50_000))).isTrue();
        assertThat(List.of(largeCluster(500_000), KubernetesTraffic.updates(), LifecycleExperiments.startAndFailover()))
                .noneMatch(MemoryLock::appliesTo);
    }

    private static Experiment largeCluster(int objectCount) {
        return ApiServerLoad.compactingOften(new GoClient(Path.of("go-client")), objectCount);
    }
}
