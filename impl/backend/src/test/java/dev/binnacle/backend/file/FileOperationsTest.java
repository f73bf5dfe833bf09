package dev.binnacle.backend.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.binnacle.backend.ForcedFiles;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class FileOperationsTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void a_private_file_replaces_an_earlier_one_and_only_its_owner_can_read_it() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "earlier");

        try (OutputStream out = DurableFiles.newPrivateFile(file)) {
            out.write('x');
        }

        assertThat(file).hasContent("x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void a_failed_look_up_is_not_taken_for_a_missing_file() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(DurableFiles.exists(directory.resolve("missing"))).isFalse();
        assertThatThrownBy(() -> DurableFiles.exists(file.resolve("below"))).hasMessageContaining("Not a directory");
    }

    @Test
    void a_look_up_fails_however_its_path_leads_through_a_plain_file() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Path toFile = Files.createSymbolicLink(directory.resolve("to-file"), file);
        Path toBelow = Files.createSymbolicLink(directory.resolve("to-below"), file.resolve("below"));

        for (Path path : List.of(file.resolve("a/b"), toFile.resolve("a"), toBelow.resolve("a"))) {
            assertThatThrownBy(() -> DurableFiles.isDirectory(path)).hasMessage(path + ": Not a directory");
            assertThatThrownBy(() -> DurableFiles.deleteTree(path)).hasMessage(path + ": Not a directory");
        }
        assertThatThrownBy(() -> DurableFiles.exists(toBelow)).hasMessage(toBelow + ": Not a directory");
    }

    @Test
    void a_link_that_leads_nowhere_is_found_unless_it_is_followed() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("missing"));

        assertThat(DurableFiles.exists(link)).isFalse();
        assertThat(DurableFiles.attributesOf(link, LinkOption.NOFOLLOW_LINKS)).isPresent();
    }

    @Test
    void deleting_a_tree_follows_no_link() throws IOException {
        Path kept = Files.createFile(directory.resolve("kept"));
        Path tree = Files.createDirectory(directory.resolve("tree"));
        DurableFiles.linkOrCopy(kept, tree);
        assertThat(tree.resolve("kept")).isSymbolicLink();

        DurableFiles.deleteTree(tree);
        DurableFiles.deleteTree(tree);

        assertThat(directory.toFile().list()).containsExactly("kept");
    }

    @Test
    void a_pattern_deletes_only_the_files_that_match_it() throws IOException {
        Files.createFile(directory.resolve("a.part"));
        Files.createFile(directory.resolve("a.db"));

        DurableFiles.deleteAll(directory, "*.part");

        assertThat(directory.toFile().list()).containsExactly("a.db");
    }

    @Test
    void a_file_needs_more_room_for_the_log_beside_it_the_larger_it_is() {
        FreeSpace full = new FreeSpace(0);

        assertThatThrownBy(() -> full.require(directory, 0, "it")).hasMessageStartingWith("it needs 1 MB");
        assertThatThrownBy(() -> full.require(directory, 80_000_000, "it")).hasMessageStartingWith("it needs 91 MB");
        assertThatThrownBy(() -> full.require(directory, 800_000_000, "it")).hasMessageStartingWith("it needs 816 MB");
    }

    @Test
    void the_output_of_a_command_appears_whole_or_leaves_the_earlier_file() throws IOException {
        Path file = directory.resolve("backup");
        OutputFile.write(file, out -> out.write('1'));

        assertThatThrownBy(() -> OutputFile.write(file, out -> {
                    out.write('2');
                    throw new IOException("No space left on device");
                }))
                .hasMessage("No space left on device");

        assertThat(file).hasContent("1");
        assertThat(directory.toFile().list()).containsExactly("backup");
    }

    @Test
    void a_directory_with_a_plain_name_is_passed_to_native_code_by_that_name() throws IOException {
        try (NativePath path = NativePath.of(directory)) {
            assertThat(path.name()).isEqualTo(directory.toString());
        }
    }

    @Test
    void the_output_of_a_command_is_synced_before_it_gets_its_name_and_its_directory_after() throws Exception {
        List<Path> forced = ForcedFiles.during(() -> OutputFile.write(directory.resolve("out"), out -> out.write(1)));

        assertThat(forced)
                .map(path -> directory.relativize(path).toString().replaceAll("[0-9]+", "N"))
                .containsExactly("out.N.part", "");
    }

    @Test
    void a_refusal_states_the_free_space_in_megabytes() {
        long totalMegabytes = directory.toFile().getTotalSpace() / 1_000_000;

        Throwable refusal = catchThrowable(() -> DurableFiles.requireSpace(directory, Long.MAX_VALUE / 2, "it"));

        String free = String.valueOf(refusal.getMessage()).replaceAll(".*but only|MB are free.*|\\D", "");
        assertThat(Long.parseLong(free)).isBetween(1L, totalMegabytes);
    }
}
