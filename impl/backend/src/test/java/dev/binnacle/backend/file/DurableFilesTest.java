package dev.binnacle.backend.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir
    Path directory;

    private final List<Path> forced = new ArrayList<>();

    private final DurableFiles files = new DurableFiles() {
        @Override
        public void forceDirectory(Path each) throws IOException {
            forced.add(each);
            super.forceDirectory(each);
        }
    };

    @Test
    void each_new_directory_is_forced_in_its_parent() throws IOException {
        files.createDirectories(directory.resolve("data/member/kv"));
        files.createDirectories(directory.resolve("data/member/kv"));

        assertThat(directory.resolve("data/member/kv")).isDirectory();
        assertThat(forced).containsExactly(directory, directory.resolve("data"), directory.resolve("data/member"));
    }

    @Test
    void a_file_that_does_not_fit_is_refused_with_the_sizes_and_the_remedy() throws IOException {
        DurableFiles.requireSpace(directory, 1, "a small file");

        assertThatThrownBy(() -> DurableFiles.requireSpace(directory, 1L << 60, "a copy"))
                .isInstanceOf(IOException.class)
                .hasMessageMatching(
                        "a copy needs [0-9,]+ MB in .*, but only [0-9,]+ MB are free; free space on this disk");
    }
}
