package dev.binnacle.notices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryNoticesTest {
    private static final String GROUP = "<groupId>org.example</groupId>";
    private static final String MIT =
            "<licenses><license><name>MIT</name><url>https://example.org/mit</url></license></licenses>";

    @Test
    void a_library_inherits_group_and_license_from_its_parent(@TempDir Path repository) throws IOException {
        library(repository, "parent", GROUP + MIT);
        Path child = library(
                repository,
                "child",
                "<parent>" + GROUP + "<artifactId>parent</artifactId><version>1.0</version></parent>");

        assertThat(LibraryNotices.of(List.of("child-1.0.jar", "binnacle-raft-1.0.jar"), List.of(child)))
                .contains("child-1.0.jar\n    org.example:child:1.0\n    MIT https://example.org/mit\n")
                .doesNotContain("binnacle-raft");
    }

    @Test
    void a_notice_of_several_jars_stands_once(@TempDir Path repository) throws IOException {
        List<Path> jars = List.of(library(repository, "a", GROUP + MIT), library(repository, "b", GROUP + MIT));

        assertThat(LibraryNotices.of(List.of("b-1.0.jar", "a-1.0.jar"), jars))
                .containsOnlyOnce("content of")
                .contains("From a-1.0.jar\n     b-1.0.jar\n\ncontent of META-INF/NOTICE.txt\n");
    }

    @Test
    void a_library_without_a_license_is_refused(@TempDir Path repository) throws IOException {
        Path jar = library(repository, "a", GROUP);

        assertThatIOException()
                .isThrownBy(() -> LibraryNotices.of(List.of("a-1.0.jar"), List.of(jar)))
                .withMessageContaining("a-1.0.jar names no license");
    }

    @Test
    void a_license_text_that_a_jar_lacks_is_added_or_the_jar_is_refused(@TempDir Path repository) throws IOException {
        Path known = library(repository, "a", "<groupId>org.codehaus.mojo</groupId>" + MIT);
        Path unknown = library(repository, "b", GROUP + MIT);
        for (Path jar : List.of(known, unknown)) {
            new ZipOutputStream(Files.newOutputStream(jar)).close();
        }

        assertThat(LibraryNotices.of(List.of("a-1.0.jar"), List.of(known))).contains("Permission is hereby granted");
        assertThatIOException()
                .isThrownBy(() -> LibraryNotices.of(List.of("b-1.0.jar"), List.of(unknown)))
                .withMessageContaining("add it as licenses/org.example.txt");
    }

    @Test
    void a_jar_of_unknown_origin_is_refused() {
        assertThatIOException()
                .isThrownBy(() -> LibraryNotices.of(List.of("a-1.0.jar"), List.of()))
                .withMessage("a-1.0.jar is not on the class path, so its license is unknown");
    }

    private static Path library(Path repository, String artifact, String pomContent) throws IOException {
        Path folder = Files.createDirectories(repository.resolve("org/example/" + artifact + "/1.0"));
        Files.writeString(folder.resolve(artifact + "-1.0.pom"), "<project>" + pomContent + "</project>");
        Path jar = folder.resolve(artifact + "-1.0.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("META-INF/NOTICE.txt", "org/example/License.class", "README")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(("content of " + name).getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
