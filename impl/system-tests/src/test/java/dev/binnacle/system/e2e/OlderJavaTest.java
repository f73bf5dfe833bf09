package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An older JVM would fail at an option or a class file that it does not know, which names no remedy. */
@EnabledOnOs(OS.LINUX)
class OlderJavaTest {
    private static final List<String> LAUNCHERS =
            List.of("../../binnacle", "../distribution/src/main/package/bin/binnacle");

    @TempDir
    Path javaHome;

    @ParameterizedTest
    @CsvSource({"1.8.0_452, 8, true", "17.0.15, 17, true", "24, 24, true", "1.8.0_452, 8, false", "21.0.7, 21, false"})
    void both_launchers_refuse_an_older_java_in_one_sentence(String version, int release, boolean hasReleaseFile)
            throws IOException, InterruptedException {
        Path java = Files.createDirectory(javaHome.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"" + version + "\" 2025-04-15' >&2\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        if (hasReleaseFile) {
            Files.writeString(javaHome.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        }

        for (String launcher : LAUNCHERS) {
            ProcessBuilder start = new ProcessBuilder("/bin/sh", launcher, "server").redirectErrorStream(true);
            start.environment().put("JAVA_HOME", javaHome.toString());
            Process process = start.start();

            assertThat(process.inputReader().readAllLines())
                    .as(launcher)
                    .singleElement()
                    .asString()
                    .contains("is Java " + release)
                    .endsWith("but Binnacle needs 25 or later; set JAVA_HOME.");
            assertThat(process.waitFor()).as(launcher).isEqualTo(125);
        }
    }
}
