package dev.binnacle.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadableFileFaultTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.cq4", "2.cq4.sealed"})
    void the_file_returns_under_the_name_that_the_member_has_given_its_link(String name, @TempDir Path volume)
            throws IOException {
        Path hidden = Files.writeString(volume.resolve("hidden"), "records");
        Path log = Files.createDirectory(volume.resolve("wal"));
        Files.createSymbolicLink(log.resolve(name), log.resolve("2.cq4"));

        UnreadableFileFault.putBack(hidden, log.resolve("2.cq4"));

        assertThat(log.toFile().list()).containsExactly(name);
        assertThat(log.resolve(name)).hasContent("records");
    }

    @Test
    void a_file_that_the_member_has_deleted_does_not_return(@TempDir Path volume) throws IOException {
        Path hidden = Files.writeString(volume.resolve("hidden"), "leftover");
        Path log = Files.createDirectory(volume.resolve("wal"));

        UnreadableFileFault.putBack(hidden, log.resolve("spare"));

        assertThat(log).isEmptyDirectory();
        assertThat(hidden).doesNotExist();
    }
}
