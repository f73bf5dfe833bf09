package dev.binnacle.statemachine.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void a_file_system_without_a_size_refuses_no_file() {
        Path withoutSize = Path.of("/proc");

        assertThat(FreeSpace.of(withoutSize).isKnown()).isFalse();
        assertThatCode(() -> DurableFiles.requireSpace(withoutSize, 1L << 40, "a snapshot"))
                .doesNotThrowAnyException();
    }

    @Test
    void an_ordinary_disk_tells_its_free_space(@TempDir Path directory) {
        assertThat(FreeSpace.of(directory).bytes())
                .isBetween(1L, directory.toFile().getTotalSpace());
    }
}
