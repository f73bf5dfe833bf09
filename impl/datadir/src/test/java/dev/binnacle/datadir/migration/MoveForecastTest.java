package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.InMemoryTempDir;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@link EtcdMigrationRefusalTest} also checks that the forecast names every reason for which the move is refused. */
class MoveForecastTest {
    private static final long DISK_BYTES = 1L << 30;

    static final MoveForecast.Machine AMPLE = machine(1024, 1024);

    @TempDir
    Path directory = Path.of("set by JUnit");

    private EtcdDataDir etcd;

    @BeforeEach
    void unpack() throws IOException {
        etcd = EtcdDataDir.unpack("etcd-3.5.16", directory);
    }

    private static MoveForecast.Machine machine(long heapMib, long freeMib) {
        return new MoveForecast.Machine(heapMib << 20, path -> new DiskSpace(DISK_BYTES, freeMib << 20));
    }

    private MemberConfig configWith(String flag, Object value) throws ConfigException {
        return ConfigLoader.load(
                        Map.of("name", "m1", "data-dir", directory.toString(), flag, value.toString()), Map.of())
                .config();
    }

    private MoveEstimate estimate() throws Exception {
        try (EtcdWalFiles wal = EtcdWalFiles.open(List.of(etcd.wal()), EtcdWalFiles.Lock.NONE);
                EtcdMemberData data = EtcdMemberData.read(etcd.config(), wal)) {
            return new MoveEstimate(data);
        }
    }

    @Test
    void it_states_the_needs_and_changes_nothing() throws Exception {
        Map<String, Integer> before = etcd.files();

        MoveForecast forecast = new MoveForecast(etcd.config(), AMPLE);

        assertThat(forecast.obstacles()).isEmpty();
        assertThat(String.join("\n", forecast.facts()))
                .contains("data: etcd 3.5, member", "disk: needs up to 97 MiB", "heap: needs up to 64 MiB");
        assertThat(etcd.files()).isEqualTo(before);
    }

    @Test
    void free_space_is_stated_only_if_the_file_system_reports_it() throws Exception {
        var sizeless = new MoveForecast.Machine(1L << 30, path -> new DiskSpace(0, FreeSpace.UNKNOWN.bytes()));

        assertThat(new MoveForecast(etcd.config(), AMPLE).facts()).anyMatch(fact -> fact.endsWith("has 1024 MiB"));
        assertThat(new MoveForecast(etcd.config(), sizeless).facts())
                .anyMatch(fact -> fact.endsWith("reports no size"));
    }

    @Test
    void a_small_heap_and_a_full_disk_are_obstacles() throws Exception {
        assertThat(new MoveForecast(etcd.config(), machine(32, 90)).obstacles())
                .containsExactly(
                        "the disk is too full; free 7 MiB in " + directory.resolve("member"),
                        "the heap is too small; give the member more memory, or set BINNACLE_JAVA_OPTS=-Xmx96m");
    }

    @Test
    void the_heap_must_be_four_times_as_large_as_the_entries_that_stay_in_the_log() throws Exception {
        try (EtcdWalAppender log = new EtcdWalAppender(etcd.wal())) {
            for (int count = 0; count < 21; count++) {
                log.put(log.lastIndex() + 1, 100, 1 << 20);
            }
        }

        assertThat(estimate().heapBytes()).isEqualTo(96 << 20);
        assertThat(new MoveForecast(etcd.config(), machine(96, 1024)).obstacles())
                .isEmpty();
    }

    @Test
    void a_dry_run_judges_the_heap_of_its_own_process() {
        assertThat(MoveForecast.Machine.ofThisProcess().heapBytes())
                .isEqualTo(Runtime.getRuntime().maxMemory());
    }

    @Test
    void a_quota_that_the_data_would_fill_is_an_obstacle() throws Exception {
        long dataBytes = estimate().dataBytes();

        assertThat(new MoveForecast(configWith("quota-backend-bytes", dataBytes), AMPLE).obstacles())
                .singleElement()
                .asString()
                .endsWith("would fill the quota; raise --quota-backend-bytes");
        assertThat(new MoveForecast(configWith("quota-backend-bytes", dataBytes + 1), AMPLE).obstacles())
                .isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void with_the_log_on_another_disk_each_disk_needs_room_for_its_own_part(
            @TempDir(factory = InMemoryTempDir.class) Path walDir) throws Exception {
        MoveEstimate estimate = estimate();
        Files.move(etcd.wal(), walDir.resolve(etcd.wal().getFileName()));
        MemberConfig config = configWith("wal-dir", walDir);
        long reserveBytes = new DiskSpace(DISK_BYTES, 0).reserveBytes();
        Map<Path, Long> neededBytes = Map.of(
                directory.resolve("member"),
                reserveBytes + 2 * estimate.dataBytes(),
                walDir,
                reserveBytes + estimate.logDiskBytes());
        LongFunction<MoveForecast.Machine> lacking = missingBytes -> new MoveForecast.Machine(
                AMPLE.heapBytes(),
                path -> new DiskSpace(DISK_BYTES, neededBytes.getOrDefault(path, 0L) - missingBytes));

        assertThat(new MoveForecast(config, lacking.apply(0)).obstacles()).isEmpty();
        assertThat(new MoveForecast(config, lacking.apply(1)).obstacles())
                .containsExactly(
                        "the disk is too full; free 1 MiB in " + directory.resolve("member"),
                        "the disk is too full; free 1 MiB in " + walDir);
    }

    @Test
    void a_data_dir_that_has_moved_does_not_pass() throws Exception {
        etcd.open().close();

        assertThat(new MoveForecast(etcd.config(), AMPLE).obstacles())
                .singleElement()
                .asString()
                .contains("already is a data dir of Binnacle");
    }

    @Test
    void the_estimates_are_above_what_the_member_takes_and_near_it() throws Exception {
        MoveEstimate estimate = estimate();

        etcd.start().close();
        MemberStorage<DurableBackend> storage = etcd.open();
        long indexBytes = KeySpace.open(storage.backend(), StoreConfig.DEFAULT).heapBytes();
        long usedBytes = storage.backend().size().usedBytes();
        storage.close();

        assertThat(estimate.indexBytes()).isBetween(indexBytes, 2 * indexBytes);
        assertThat(estimate.dataBytes()).isBetween(usedBytes, 3 * usedBytes);
    }
}
