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

@Tag("exhaustive")
@Tag("root")
@EnabledOnOs(LINUX)
class VolumeTest {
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
