package dev.binnacle.backup.console;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.IoFutures;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Replay;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenBackupTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    Path directory = Path.of("set by JUnit");

    private OpenBackup open() throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "k".repeat(32));
        return new OpenBackup(directory.toString(), key.toString(), new PrintStream(out, true, UTF_8));
    }

    @Test
    void a_state_is_found_with_the_key_of_the_file_and_its_warnings_are_printed() throws IOException {
        try (OpenBackup backup = open()) {
            TestTimeline.create(backup.target(), 1, 0, KEY)
                    .run(pointAt(1), pointAt(2))
                    .start(pointAt(5));

            Replay replay = backup.find(backup.readCatalog(), new Moment.Newest(), "");

            assertThat(replay.passOn(EffectVisitor.NONE)).isEqualTo(pointAt(2));
            assertThat(backup.key().id()).isEqualTo(KEY.id());
            assertThat(out.toString(UTF_8)).startsWith("warning: the backup goes on to revision 5");
        }
    }

    @Test
    void its_threads_keep_no_process_alive_and_end_with_it() throws IOException {
        Executor threads;
        try (OpenBackup backup = open()) {
            threads = backup.options().executor();

            assertThat(IoFutures.await(
                            IoFutures.start(() -> Thread.currentThread().isDaemon(), threads)))
                    .isTrue();
        }

        assertThatThrownBy(() -> threads.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    @ParameterizedTest
    @CsvSource({"timelines, true", "000001-0000000a, true", "member, false"})
    void a_directory_is_a_backup_if_it_has_a_timeline(String folder, boolean isBackup) throws IOException {
        Files.createDirectory(directory.resolve(folder));

        assertThat(OpenBackup.isBackup(directory.toString())).isEqualTo(isBackup);
    }

    @Test
    void a_url_is_a_backup_and_a_missing_path_is_none() {
        assertThat(OpenBackup.isBackup("s3://bucket")).isTrue();
        assertThat(OpenBackup.isBackup(directory + "/missing")).isFalse();
    }

    @Test
    void a_path_may_be_relative_and_a_wrong_url_is_refused() throws IOException {
        assertThat(OpenBackup.urlOf("a"))
                .isEqualTo(new BackupUrl("", Path.of("a").toAbsolutePath().toString()));
        assertThat(OpenBackup.urlOf("s3://bucket/a")).isEqualTo(new BackupUrl("bucket", "a"));
        assertThatIOException().isThrownBy(() -> OpenBackup.urlOf("gs://a")).withMessageStartingWith("the URL of");
    }

    @Test
    void a_wrong_time_is_refused_with_its_option() throws IOException {
        assertThat(OpenBackup.timeOf("--time", "@5")).isEqualTo(Instant.ofEpochSecond(5));
        assertThatIOException()
                .isThrownBy(() -> OpenBackup.timeOf("--time", "soon"))
                .withMessageStartingWith("--time: 'soon' is no time");
    }
}
