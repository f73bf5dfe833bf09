package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM options that both launchers take from {@code jvm-options.sh}. */
@EnabledOnOs(OS.LINUX)
class MemoryOptionsTest {
    private static final Path SCRIPT =
            Path.of("../distribution/src/main/package/lib/jvm-options.sh").toAbsolutePath();

    private static final String LAUNCHER = """
            run_class() { "$JAVA" "$@"; }
            . "$0"
            choose_jvm_options "$@"
            echo "$jvm_options"
            """;

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** Returns the options for a member with these arguments. */
    static List<String> options(Path workingDirectory, Map<String, String> variables, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-euc", LAUNCHER, "" + SCRIPT));
        command.addAll(List.of(arguments));
        ProcessBuilder shell = new ProcessBuilder(command).directory(workingDirectory.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || name.equals("BINNACLE_JAVA_OPTS"));
        shell.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell.environment().putAll(variables);
        byte[] output = shell.redirectErrorStream(true).start().getInputStream().readAllBytes();
        return List.of(new String(output, StandardCharsets.UTF_8).strip().split(" "));
    }

    private String collector(Map<String, String> variables, String... arguments) throws IOException {
        return options(directory, variables, arguments).stream()
                .filter(option -> option.endsWith("GC"))
                .findFirst()
                .orElse("none");
    }

    private Path dataDirWithManyKeys(String name) throws IOException {
        Path dataDir = directory.resolve(name);
        Files.createDirectories(dataDir.resolve("member"));
        Files.createFile(dataDir.resolve("member/many-keys"));
        return dataDir;
    }

    @Test
    void a_store_with_many_keys_gets_a_collector_without_long_pauses() throws IOException {
        String large = dataDirWithManyKeys("large data").toString();
        Path config = Files.writeString(directory.resolve("member.yml"), "name: a\ndata-dir: \"" + large + "\"\n");

        assertThat(collector(Map.of(), "server")).isEqualTo("-XX:+UseSerialGC");
        assertThat(collector(Map.of(), "server", "--data-dir", large)).isEqualTo("-XX:+UseG1GC");
        assertThat(collector(Map.of(), "server", "-data-dir=" + large)).isEqualTo("-XX:+UseG1GC");
        assertThat(collector(Map.of("ETCD_DATA_DIR", large), "server")).isEqualTo("-XX:+UseG1GC");
        assertThat(collector(Map.of(), "server", "--config-file", config.toString()))
                .isEqualTo("-XX:+UseG1GC");
    }

    @Test
    void the_default_data_dir_has_the_name_of_the_member() throws IOException {
        dataDirWithManyKeys("n1.etcd");

        assertThat(collector(Map.of(), "server", "--name=n1")).isEqualTo("-XX:+UseG1GC");
        assertThat(collector(Map.of(), "server")).isEqualTo("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @CsvSource({
        "0::/system.slice/binnacle, system.slice/binnacle/memory.max",
        "0::/, memory.max",
        "0::/limited.slice/binnacle, limited.slice/memory.max",
        "4:memory:/system.slice/binnacle, memory/system.slice/binnacle/memory.limit_in_bytes",
        "4:memory:/docker/1234, memory/memory.limit_in_bytes"
    })
    void a_limit_is_found_for_a_service_and_a_container_with_both_versions_of_cgroups(String group, String file)
            throws IOException {
        Files.writeString(directory.resolve("groups"), group + "\n1:cpu:/other\n");
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), (1024 << 20) + "\n");

        assertThat(limitMib()).isEqualTo("1024");
    }

    @ParameterizedTest
    @ValueSource(strings = {"max", "9223372036854771712", "17179869184"})
    void a_limit_above_the_memory_of_the_machine_does_not_count(String limit) throws IOException {
        Files.writeString(directory.resolve("groups"), "0::/\n");
        Files.writeString(directory.resolve("memory.max"), limit + "\n");

        assertThat(limitMib()).isEmpty();
    }

    /** Runs the script on the files of the test in place of those of the kernel, for a machine with 8 GiB. */
    private String limitMib() throws IOException {
        Files.writeString(directory.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        String script =
                Files.readString(SCRIPT).replace("/proc/self/cgroup /sys/fs/cgroup /proc/meminfo", "groups . meminfo");
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-euc", script + "choose_jvm_options; echo =$limit_mib");
        shell.environment().clear();
        String output =
                shell.directory(directory.toFile()).start().inputReader().readAllAsString();
        assertThat(output).startsWith("=");
        return output.substring(1).strip();
    }

    @ParameterizedTest
    @CsvSource({
        "BINNACLE_JAVA_OPTS, -XX:+UseZGC",
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "JDK_JAVA_OPTIONS, -Da=b \"-XX:+UseParallelGC\" -Dc=d",
        "_JAVA_OPTIONS, -XX:+UseShenandoahGC",
        "JDK_JAVA_OPTIONS, @options",
        "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=options"
    })
    void the_users_collector_is_not_replaced(String variable, String options) throws IOException {
        Files.writeString(directory.resolve("options"), "# of the platform\r\n-XX:+UseG1GC\r\n");

        assertThat(collector(Map.of(variable, options), "server")).isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseGCOverheadLimit",
                "-XX:+UseStringDeduplication -XX:+PrintGC",
                "-XX:+UseDynamicNumberOfGCThreads",
                "-Downer=ops@example.org -Dzone=PARAMUS"
            })
    void other_options_leave_the_collector_and_the_heap_as_they_are(String options) throws IOException {
        assertThat(options(directory, Map.of("BINNACLE_JAVA_OPTS", options), "server"))
                .isEqualTo(options(directory, Map.of(), "server"));
    }

    @Test
    void a_small_container_gets_its_small_heap_with_any_collector() throws IOException {
        String script = ". \"$0\"; find_memory_limit() { limit_mib=256; }; choose_jvm_options; echo $jvm_options";
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-euc", script, "" + SCRIPT);
        shell.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");

        assertThat(shell.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("-Xmx96m");
    }
}
