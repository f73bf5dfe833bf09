package dev.binnacle.datadir.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherDataTest {
    @TempDir
    Path volume;

    private void create(String folder, String file) throws IOException {
        Files.createFile(Files.createDirectories(volume.resolve(folder)).resolve(file));
    }

    private Optional<Path> nearData(Path mountPoint) {
        return OtherData.near(volume.resolve("data"), true, Set.of(mountPoint.toString()))
                .findFirst();
    }

    @Test
    void the_data_of_etcd_is_found_above_the_data_dir_but_not_beyond_its_volume() throws IOException {
        create("member/snap", "db");

        assertThat(OtherData.near(volume.resolve("new/data"), false)).contains(volume);
        assertThat(nearData(volume.resolve("data"))).isEmpty();
    }

    @Test
    void data_is_found_below_the_data_dir() throws IOException {
        create("etcd/default.etcd/member/kv", "db-1");

        assertThat(OtherData.near(volume, false)).contains(volume.resolve("etcd/default.etcd"));
    }

    @Test
    void data_beside_the_data_dir_counts_only_on_a_volume_of_the_store() throws IOException {
        create("former/member/wal", "0000000001.wal");

        assertThat(nearData(volume)).contains(volume.resolve("former"));
        assertThat(nearData(Path.of("/"))).isEmpty();
    }

    @Test
    void own_files_copies_and_the_traces_of_a_member_that_waited_do_not_count() throws IOException {
        create("data/member/kv", "db-1");
        create("data/member.restoring/member/kv", "db-1");
        create("data/before-restore/member/kv", "db-1");
        create(".snapshot/hourly/data/member/kv", "db-1");
        create("member", "data-dir");
        create("member/wal", "LOCK");

        assertThat(nearData(volume)).isEmpty();
    }
}
