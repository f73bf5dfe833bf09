package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class BinnacleBuildTest {
    @ParameterizedTest
    @ValueSource(strings = {"1.2.0", "1.2.0-SNAPSHOT", "1.2.0-rc1", "1.2.0-beta.12"})
    void a_build_of_any_version_is_recognized(String version, @TempDir Path root) throws IOException {
        Path launcher = Files.writeString(root.resolve("binnacle"), "#!/bin/sh\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        Path target = Files.createDirectories(root.resolve("impl/server/target"));
        Files.createFile(target.resolve("binnacle-server-" + version + ".jar"));

        assertThat(BinnacleBuild.build(root).version()).isEqualTo(version);
    }
}
