package dev.binnacle.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.statemachine.file.FreeSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideFilesTest {
    private static final DatabaseNames NAMES = new DatabaseNames(Pattern.compile("data"), Pattern.compile("other"));

    @TempDir
    Path root = Path.of("set by JUnit");

    /** Returns the place at which a database of 100 bytes is kept. */
    private Path setAsideWith(FreeSpace reported) throws IOException {
        MemberPaths paths = MemberPaths.at(root);
        Files.write(Files.createDirectories(paths.database()).resolve("data"), new byte[100]);

        new SetAsideFiles(paths, NAMES, directory -> reported).add(true);

        assertThat(paths.database()).isEmptyDirectory();
        return root.resolve("member/set-aside/kv/data");
    }

    @Test
    void files_are_kept_on_a_disk_that_reports_no_size() throws IOException {
        assertThat(setAsideWith(FreeSpace.UNKNOWN)).exists();
    }

    @Test
    void files_are_kept_on_a_disk_that_reports_no_free_space_but_takes_a_write() throws IOException {
        assertThat(setAsideWith(new FreeSpace(0))).exists();
    }

    @Test
    void files_are_deleted_if_the_disk_is_known_to_have_no_room_for_the_new_ones() throws IOException {
        assertThat(setAsideWith(new FreeSpace(199))).doesNotExist();
    }
}
