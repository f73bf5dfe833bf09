package dev.binnacle.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import dev.binnacle.local.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("exhaustive")
@Tag("root")
@EnabledOnOs(LINUX)
class VolumeTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_power_cut_neither_ends_a_full_disk_nor_brings_it_back(boolean isFull, @TempDir Path folder)
            throws Exception {
        Volume volume = Volume.onLoopDevice(folder.resolve("disk"), folder.resolve("image"));
        try {
            volume.fill();
            if (!isFull) {
                Shell.run("sync", volume.directory().toString()); // as any sync of a member does
                volume.freeSpace();
            }

            volume.cutPower();
            volume.restorePower();

            assertThat(volume.isFull()).isEqualTo(isFull);
        } finally {
            volume.close();
        }
    }

    @Test
    void a_disk_returns_with_its_synced_data_although_another_namespace_keeps_its_mount(@TempDir Path folder)
            throws Exception {
        Volume volume = Volume.onLoopDevice(folder.resolve("disk"), folder.resolve("image"));
        Process other = new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo started && read line").start();
        try {
            assertThat(other.inputReader().readLine()).isEqualTo("started");
            Path synced = Files.writeString(volume.directory().resolve("synced"), "kept");
            Shell.run("sync", synced.toString(), volume.directory().toString());
            Path unsynced = Files.writeString(volume.directory().resolve("unsynced"), "lost");
            volume.cutPower();

            volume.restorePower();

            assertThat(volume.isWriteFailing()).isFalse();
            assertThat(synced).hasContent("kept");
            assertThat(Files.exists(unsynced) ? Files.readString(unsynced) : "").isEmpty();
        } finally {
            other.destroyForcibly().waitFor();
            volume.close();
        }
    }
}
