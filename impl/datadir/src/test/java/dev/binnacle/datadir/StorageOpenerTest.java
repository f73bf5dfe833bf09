package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.DiskFiles;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StorageOpenerTest {
    /** A member that joins a cluster is in the same state if it was killed before it received its first snapshot. */
    @Test
    void a_member_stopped_before_its_first_log_entry_bootstraps_again(@TempDir Path folder) throws Exception {
        MemberConfig config = ConfigLoader.load(
                        Map.of(
                                "name",
                                "a",
                                "data-dir",
                                folder.toString(),
                                "initial-advertise-peer-urls",
                                "http://127.0.0.1:2380",
                                "initial-cluster",
                                "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381"),
                        Map.of())
                .config();
        Path log = Files.createDirectories(folder.resolve("member/wal"));
        ChronicleLog.open(WalConfig.of(log, new WalIdentity(7, 8))).close();

        StorageOpener opener = new StorageOpener(config, new DiskFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        MemberStorage storage = opener.create(InitialState.ofNewCluster(config));
        storage.close();

        assertThat(storage.identity()).isEqualTo(new WalIdentity(7, 8));
        assertThat(storage.initialMembers()).hasSize(2);
        assertThat(storage.recovered().lastIndex()).isEqualTo(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_refused_second_opening_leaves_the_lock_of_the_process_in_place(@TempDir Path folder) throws Exception {
        var files = new DiskFiles(ConfigLoader.load(Map.of("data-dir", folder.toString()), Map.of())
                .config());
        files.prepare();
        try (var log = files.openLog(new WalIdentity(7, 8))) {
            assertThatThrownBy(() -> files.openLog(new WalIdentity(7, 8))).hasMessageContaining("has locked");

            assertThat(log.segmentCount()).isOne();
            assertThat(Files.readString(Path.of("/proc/locks")))
                    .contains(":" + Files.getAttribute(folder.resolve("member/wal/LOCK"), "unix:ino") + " ");
        }
    }
}
