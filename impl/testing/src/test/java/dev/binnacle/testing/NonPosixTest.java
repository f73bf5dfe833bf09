package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the libraries in a JVM without POSIX attributes, without {@code /proc} and without epoll. */
@Tag("processes")
@Isolated("the start of a JVM would delay the members of other tests")
@EnabledOnOs(OS.LINUX)
class NonPosixTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private String run(int exitCode, Class<?> main, String... arguments) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.nio.file.spi.DefaultFileSystemProvider=" + NonPosixProvider.class.getName(),
                "-Dio.netty.transport.noNative=true",
                "-Djava.io.tmpdir=" + directory,
                main.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = builder.start();
        if (!process.waitFor(3, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    void a_cluster_restarts_makes_certificates_and_restores_a_snapshot() throws Exception {
        assertThat(run(0, Clusters.class)).contains("restored keys: 2");
    }

    @Test
    void the_checker_reads_a_history_and_writes_its_page() throws Exception {
        Files.writeString(directory.resolve("stale.edn"), """
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read :value nil}
                {:process 0 :type :ok :f :read :value 2}
                """);

        run(1, Main.class, "check", "stale.edn");

        assertThat(directory).isDirectoryRecursivelyContaining("glob:**.html");
    }

    static final class Clusters {
        private Clusters() {}

        public static void main(String[] arguments) {
            Path snapshot = Path.of("snapshot.db").toAbsolutePath();
            assertThat(snapshot.getFileSystem()).isInstanceOf(NonPosixFileSystem.class);
            Clients clients = new Clients();
            try (EtcdCluster etcd = EtcdCluster.ofMembers(3).withDataInMemory()) {
                EtcdMember member = etcd.leader();
                clients.put(member, "k1", "v");
                member.kill();
                member.start();
                clients.put(member, "k2", "v");
                etcd.saveSnapshot(snapshot);
                etcd.history().verify();
            }
            EtcdCluster.ofMembers(1).withMutualTls().start().close();
            try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withSnapshot(snapshot)) {
                System.out.println("restored keys: "
                        + clients.of(etcd.leader()).getPrefix("k").getCount());
            }
        }
    }
}
