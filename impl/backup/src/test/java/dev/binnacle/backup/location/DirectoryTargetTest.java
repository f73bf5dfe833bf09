package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DirectoryTargetTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    enum Request {
        PUT,
        GET,
        LIST,
        LIST_IN_ANY_ORDER,
        TOP_FOLDERS,
        DELETE
    }

    private Path root() {
        return directory.resolve("backup");
    }

    private BackupTarget open() {
        return BackupUrl.parse(root().toString()).open();
    }

    private static void send(Request request, BackupTarget target) throws IOException {
        switch (request) {
            case PUT -> target.put("file", new byte[0]);
            case GET -> target.get("file");
            case LIST -> target.list("", "", name -> true);
            case LIST_IN_ANY_ORDER -> target.listInAnyOrder("", name -> {});
            case TOP_FOLDERS -> target.topFolders("");
            case DELETE -> target.delete(List.of("other"));
        }
    }

    @Test
    void files_and_folders_are_private_and_a_write_returns_the_time_of_its_file() throws IOException {
        BackupTarget target = open();

        long timeMs = target.put("a/b", new byte[1]);

        assertThat(timeMs)
                .isEqualTo(Files.getLastModifiedTime(root().resolve("a/b")).toMillis());
        assertThat(Files.getPosixFilePermissions(root().resolve("a/b")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(root().resolve("a")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(target.url()).isEqualTo("file://" + root());
        assertThat(target.isBilled()).isFalse();
    }

    /** A test cannot cut the power, but the JDK's flight recorder reports each sync with its path. */
    @Test
    void a_write_syncs_the_file_before_it_has_its_name_and_then_its_folder() throws IOException {
        BackupTarget target = open();
        target.put("a/first", new byte[1]); // creates the folders, which syncs their parents
        Path events = directory.resolve("events.jfr");

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            target.put("a/second", new byte[1]);
            recording.stop();
            recording.dump(events);
        }

        List<Path> synced = RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(event.getString("path")))
                .filter(path -> path.startsWith(root()))
                .toList();
        assertThat(synced)
                .satisfiesExactly(
                        file -> assertThat(file).hasParentRaw(root().resolve(".unfinished")),
                        folder -> assertThat(folder).isEqualTo(root().resolve("a")));
    }

    @ParameterizedTest
    @EnumSource
    void a_directory_that_disappears_is_neither_empty_nor_created_again(Request request) throws IOException {
        Files.createFile(Files.createDirectory(root()).resolve("file"));
        BackupTarget target = open();
        send(request, target);

        Files.move(root(), directory.resolve("moved"));

        assertThatIOException()
                .isThrownBy(() -> send(request, target))
                .withMessage("the directory " + root() + " is gone; mount or create it again");
    }

    @ParameterizedTest
    @EnumSource
    void a_file_in_the_place_of_the_directory_is_refused(Request request) throws IOException {
        Files.createFile(root());

        assertThatIOException().isThrownBy(() -> send(request, open())).withMessage(root() + " is not a directory");
    }

    @ParameterizedTest
    @EnumSource
    void a_directory_below_a_plain_file_is_not_taken_for_an_empty_backup(Request request) throws IOException {
        Files.createSymbolicLink(
                root(), Files.createFile(directory.resolve("file")).resolve("below"));

        assertThatIOException()
                .isThrownBy(() -> send(request, open()))
                .withMessage("cannot read " + root() + ": Not a directory");
    }

    @Test
    void a_directory_that_disappears_during_a_listing_fails_it() throws IOException {
        BackupTarget target = open();
        target.put("a", new byte[0]);
        target.put("b/c", new byte[0]);

        assertThatIOException()
                .isThrownBy(() -> target.list(
                        "",
                        "",
                        name -> root().toFile()
                                .renameTo(directory.resolve("moved").toFile())))
                .withMessageContaining("is gone");
    }

    @Test
    void a_mount_point_that_has_lost_all_folders_gets_no_files() throws IOException {
        BackupTarget target = open();
        target.put("a/1", new byte[0]);
        Files.delete(root().resolve(".unfinished"));
        target.put("a/2", new byte[0]);

        Files.move(root(), directory.resolve("moved"));
        Files.createDirectory(root());

        assertThatIOException()
                .isThrownBy(() -> target.put("a/3", new byte[0]))
                .withMessage("the directory " + root() + " has lost the files of the backup; mount it again");
    }

    @Test
    void unfinished_files_are_in_no_listing_and_old_ones_go_with_the_next_deletion() throws IOException {
        BackupTarget target = open();
        target.put("a/1", new byte[0]);
        Path recent = Files.createFile(root().resolve(".unfinished/recent"));
        Path old = Files.setLastModifiedTime(
                Files.createFile(root().resolve(".unfinished/old")), FileTime.fromMillis(1_000));
        List<String> names = new ArrayList<>();
        target.listInAnyOrder("", names::add);
        assertThat(target.firstNames("", "", 9)).isEqualTo(names).containsExactly("a/1");

        target.delete(List.of("a/1"));

        assertThat(old).doesNotExist();
        assertThat(recent).exists();
        assertThat(root().toFile().list()).containsExactly(".unfinished");
    }

    @Test
    void a_listing_ends_within_a_folder_when_its_visitor_wants() throws IOException {
        BackupTarget target = open();
        for (String name : List.of("a/1", "a/2", "b")) {
            target.put(name, new byte[0]);
        }

        assertThat(target.firstNames("", "", 1)).containsExactly("a/1");
    }

    @Test
    @Tag("full")
    void a_large_folder_is_listed_in_order_and_read_in_pages_of_32768_names() throws IOException {
        BackupTarget target = open();
        target.put("a", new byte[0]);
        List<String> expected = new ArrayList<>(List.of("a"));
        for (int number = 100_000; number < 133_000; number++) {
            expected.add("b" + number);
            Files.createLink(root().resolve("b" + number), root().resolve("a"));
        }
        expected.add("in a later page");
        List<String> names = new ArrayList<>();

        target.list("", "", name -> {
            if (names.isEmpty()) {
                target.put("in a later page", new byte[0]);
            }
            return names.add(name);
        });

        assertThat(names).isEqualTo(expected);
    }

    @Test
    void a_failure_of_the_file_system_names_the_action_the_file_and_the_reason() throws IOException {
        BackupTarget target = open();
        target.put("a/b", new byte[0]);

        assertThatIOException()
                .isThrownBy(() -> target.put("a", new byte[0]))
                .withMessageMatching("cannot write .*: Is a directory");
        assertThatIOException()
                .isThrownBy(() -> target.get("a/b/c"))
                .withMessage("cannot read " + root() + "/a/b/c: Not a directory");
        assertThatIOException()
                .isThrownBy(() -> target.firstNames("a/b/", "", 1))
                .withMessage("cannot read " + root() + "/a/b: NotDirectoryException");
        assertThatIOException()
                .isThrownBy(() -> target.delete(List.of("a")))
                .withMessage("cannot delete " + root() + "/a: DirectoryNotEmptyException");
        assertThat(root().resolve(".unfinished")).isEmptyDirectory();
    }

    @Test
    @Tag("full")
    void a_folder_with_more_files_than_are_sorted_at_once_is_listed_in_order() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Files.createDirectory(root());
        List<String> names = IntStream.range(10_000, 10_100 + (1 << 15))
                .mapToObj(Integer::toString)
                .toList();
        for (String name : names) {
            Files.createLink(root().resolve(name), file);
        }

        assertThat(open().firstNames("", "", Integer.MAX_VALUE)).isEqualTo(names);
    }
}
