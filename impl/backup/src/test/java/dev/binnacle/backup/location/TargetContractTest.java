package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@link BackupTarget} promises, for each of its implementations. */
@Tag("full")
class TargetContractTest {
    private static final byte[] CONTENT = {0, 1, -1};

    @TempDir
    Path directory = Path.of("set by JUnit");

    private @Nullable FakeS3 server;

    enum Kind {
        MEMORY,
        DIRECTORY,
        S3,
        S3_WITHOUT_BATCH_DELETE
    }

    @AfterEach
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    private BackupTarget open(Kind kind, String... names) throws IOException {
        BackupTarget target = switch (kind) {
            case MEMORY -> new MemoryTarget(() -> 1);
            case DIRECTORY ->
                BackupUrl.parse(directory.resolve("a b+c").toString()).open();
            case S3, S3_WITHOUT_BATCH_DELETE -> {
                server = new FakeS3(null);
                server.add("a b+c2/of-another-backup");
                if (kind == Kind.S3_WITHOUT_BATCH_DELETE) {
                    server.refuseBatchDeletes();
                }
                yield BackupUrl.parse("s3://bucket/a b+c").open(server.variables());
            }
        };
        for (String name : names) {
            target.put(name, CONTENT);
        }
        return target;
    }

    private static List<String> all(BackupTarget target) throws IOException {
        return target.firstNames("", "", Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @EnumSource
    void a_new_target_is_empty_and_a_file_has_the_bytes_of_its_last_write(Kind kind) throws IOException {
        try (BackupTarget target = open(kind)) {
            assertThat(all(target)).isEmpty();
            assertThat(target.topFolders("")).isEmpty();
            assertThatThrownBy(() -> target.get("a/b")).isInstanceOf(NoSuchFileException.class);

            assertThat(target.put("a/b", new byte[0])).isNotEqualTo(BackupTarget.UNKNOWN_TIME);
            assertThat(target.get("a/b")).isEmpty();
            target.put("a/b", CONTENT);
            assertThat(target.get("a/b")).isEqualTo(CONTENT);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_listing_has_the_names_below_a_folder_after_a_name_in_ascending_order(Kind kind) throws IOException {
        try (BackupTarget target = open(kind, "b/1", "a/x/2", "a/x-1", "a/x0", "a/x/10", "ab/1", "top")) {
            assertThat(all(target)).containsExactly("a/x-1", "a/x/10", "a/x/2", "a/x0", "ab/1", "b/1", "top");
            assertThat(target.firstNames("a/", "a/x/10", 9)).containsExactly("a/x/2", "a/x0");
            assertThat(target.firstNames("a/", "a/x/1", 1)).containsExactly("a/x/10");
            assertThat(target.firstNames("c/", "", 9)).isEmpty();
            List<String> unordered = new ArrayList<>();
            target.listInAnyOrder("", unordered::add);
            assertThat(unordered).containsExactlyInAnyOrderElementsOf(all(target));
            assertThat(target.topFolders("")).containsExactly("a", "ab", "b");
            assertThat(target.topFolders("a")).containsExactly("a", "ab");
        }
    }

    @ParameterizedTest
    @EnumSource
    void deleting_takes_only_the_named_files_and_accepts_missing_ones(Kind kind) throws IOException {
        try (BackupTarget target = open(kind, "a/1", "a/10", "b/c/1")) {
            target.delete(List.of("a/1", "a/missing", "b/c/1"));
            target.delete(List.of());

            assertThat(all(target)).containsExactly("a/10");
            assertThat(target.topFolders("")).containsExactly("a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_listing_of_several_pages_visits_each_file_once_while_its_visitor_deletes(Kind kind) throws IOException {
        List<String> names = IntStream.range(10_000, 10_010 + BackupTarget.PAGE_SIZE)
                .mapToObj(number -> "a/" + number)
                .toList();
        try (BackupTarget target = open(kind, names.toArray(String[]::new))) {
            List<String> visited = new ArrayList<>();

            target.list("a/", "", name -> {
                visited.add(name);
                if (visited.size() == BackupTarget.PAGE_SIZE) {
                    target.delete(visited);
                }
                return true;
            });

            assertThat(visited).isEqualTo(names);
            assertThat(all(target)).hasSize(10);
        }
    }
}
