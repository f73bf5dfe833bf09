package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.datadir.DataDir;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A link to itself stands for any file about which the file system cannot tell. */
@EnabledOnOs(OS.LINUX)
class FailedLookUpTest {
    @TempDir
    Path root = Path.of("set by JUnit");

    private static void failLookUpsOf(Path path) throws IOException {
        Files.createDirectories(path.resolveSibling(""));
        Files.createSymbolicLink(path, path);
    }

    @Test
    void it_does_not_hide_an_interrupted_return_to_etcd() throws IOException {
        DataDir dataDir = DataDir.at(root);
        failLookUpsOf(dataDir.etcdSnapForReturn());

        assertThatIOException()
                .isThrownBy(() -> EtcdMigration.isOfEtcd(dataDir))
                .withMessageStartingWith(dataDir.etcdSnapForReturn() + ": Too many levels");
    }

    @Test
    void it_does_not_hide_that_etcd_has_started() throws IOException {
        DataDir dataDir = DataDir.at(root);
        failLookUpsOf(dataDir.etcdSnap());

        assertThatIOException()
                .isThrownBy(() -> EtcdMigration.hasStarted(dataDir))
                .withMessageStartingWith(dataDir.etcdSnap() + ": Too many levels");
    }

    @Test
    void it_does_not_hide_the_log_of_etcd() throws IOException {
        Path wal = root.resolve("wal");
        failLookUpsOf(wal);

        assertThatIOException()
                .isThrownBy(() -> EtcdWalFiles.list(wal))
                .withMessageStartingWith(wal + ": Too many levels");
    }

    @Test
    void it_does_not_make_a_return_ignore_the_log_that_it_has_prepared() throws IOException {
        DataDir dataDir = DataDir.at(root);
        Path prepared = dataDir.wal().resolve("wal-for-etcd");
        failLookUpsOf(prepared);
        Files.createDirectory(dataDir.etcdSnapForReturn());
        Files.createFile(dataDir.wal().resolve("0000000000000000-0000000000000000.wal"));

        assertThatIOException()
                .isThrownBy(new EtcdReturn(dataDir)::finish)
                .withMessageStartingWith(prepared + ": Too many levels");
    }
}
