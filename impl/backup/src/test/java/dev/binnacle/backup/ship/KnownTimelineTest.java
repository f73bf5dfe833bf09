package dev.binnacle.backup.ship;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.ForcedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownTimelineTest {
    private static final String NAME = "000001-0000000a";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private KnownTimeline open() {
        return KnownTimeline.inFile(directory.resolve("known"));
    }

    @Test
    void a_timeline_is_known_after_a_restart_only_with_the_same_data_dir_and_url() throws IOException {
        assertThat(open().read(26, "s3://a")).isEmpty();

        open().write(NAME, 26, "s3://a");

        assertThat(open().read(26, "s3://a")).contains(NAME);
        assertThat(open().read(27, "s3://a")).isEmpty();
        assertThat(open().read(26, "s3://b")).isEmpty();
        assertThat(directory.resolve("known")).hasContent(NAME + " 1a s3://a");
        assertThat(directory.toFile().list()).containsExactly("known");
    }

    @Test
    void the_file_is_synced_before_it_gets_its_name_and_its_directory_after() throws Exception {
        List<Path> syncs = ForcedFiles.during(() -> open().write(NAME, 26, "s3://a"));

        assertThat(syncs).hasSize(2).endsWith(directory);
        assertThat(syncs.get(0)).hasParentRaw(directory).isNotEqualTo(directory.resolve("known"));
    }

    @Test
    void a_file_that_names_no_timeline_is_ignored() throws IOException {
        Files.writeString(directory.resolve("known"), "other 1a s3://a\n");

        assertThat(open().read(26, "s3://a")).isEmpty();
    }

    @Test
    void only_another_timeline_is_written() throws IOException {
        KnownTimeline known = open();
        known.write(NAME, 26, "s3://a");
        Files.delete(directory.resolve("known"));

        known.write(NAME, 26, "s3://a");
        assertThat(directory).isEmptyDirectory();

        known.write("000002-0000000a", 26, "s3://a");
        assertThat(open().read(26, "s3://a")).contains("000002-0000000a");
    }

    @Test
    void one_without_a_file_is_known_while_the_member_runs() throws IOException {
        KnownTimeline known = KnownTimeline.inMemory();
        assertThat(known.read(26, "s3://a")).isEmpty();

        known.write(NAME, 26, "s3://a");

        assertThat(known.read(26, "s3://a")).contains(NAME);
    }
}
