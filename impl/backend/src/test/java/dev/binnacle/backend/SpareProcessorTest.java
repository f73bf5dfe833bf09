package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpareProcessorTest {
    @TempDir
    Path root = Path.of("set by JUnit");

    private void write(String name, String line) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }

    @Test
    void a_helper_needs_a_second_processor() {
        assertThat(SpareProcessor.exists(1, root)).isFalse();
        assertThat(SpareProcessor.exists(2, root)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/                   | cpu.max              | max 100000    | 2 | true
            0::/                   | cpu.max              | 150000 100000 | 2 | false
            0::/                   | cpu.max              | 400000 100000 | 4 | true
            0::/slice/unit         | slice/unit/cpu.max   | 200000 100000 | 2 | false
            0::/slice/unit         | slice/cpu.max        | 300000 100000 | 3 | false
            0::/slice/unit         | other/cpu.max        | 200000 100000 | 2 | true
            4:cpu,cpuacct:/pod/one | cpu/cpu.cfs_quota_us | -1            | 2 | true
            4:cpu,cpuacct:/pod/one | cpu/cpu.cfs_quota_us | 200000        | 2 | false
            """)
    void a_small_quota_leaves_no_room_for_a_helper(
            String group, String file, String limit, int processorCount, boolean exists) throws IOException {
        write("proc/self/cgroup", group);
        write("sys/fs/cgroup/" + file, limit);

        assertThat(SpareProcessor.exists(processorCount, root)).isEqualTo(exists);
    }
}
