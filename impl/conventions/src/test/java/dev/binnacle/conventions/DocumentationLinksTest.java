package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A reader can reach every page of the manual, and no link or message sends them to a place that does not exist. */
class DocumentationLinksTest {
    private static final Path MANUAL = SourceTree.ROOT.resolve("docs");
    private static final Path INDEX = MANUAL.resolve("README.md");
    private static final Pattern PAGE_NAME = Pattern.compile("(?<![\\w/])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    @Test
    void every_relative_link_leads_to_a_file_and_to_a_heading_in_it() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            ManualPage.read(page).relativeLinks().stream()
                    .filter(link -> !exists(link.target(), link.anchor()))
                    .forEach(link -> broken.add(SourceTree.nameOf(page) + ": " + link.text()));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void every_page_that_a_message_or_a_comment_names_exists() {
        List<String> broken = new ArrayList<>();
        for (Path file : SourceTree.javaFiles()) {
            if (SourceTree.nameOf(file).contains("/src/main/")) {
                PAGE_NAME
                        .matcher(SourceTree.read(file))
                        .results()
                        .filter(name -> !exists(
                                SourceTree.ROOT.resolve(name.group(1)), name.group(2) == null ? "" : name.group(2)))
                        .forEach(name -> broken.add(SourceTree.nameOf(file) + ": " + name.group()));
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void links_lead_from_the_index_to_every_page_of_the_manual() throws IOException {
        Set<Path> reached = new HashSet<>(Set.of(INDEX));
        Deque<Path> unread = new ArrayDeque<>(reached);
        while (!unread.isEmpty()) {
            ManualPage.read(unread.remove()).relativeLinks().stream()
                    .map(ManualPage.Link::target)
                    .filter(target -> target.startsWith(MANUAL) && isPage(target) && reached.add(target))
                    .forEach(unread::add);
        }

        assertThat(pages())
                .filteredOn(page -> page.startsWith(MANUAL) && !reached.contains(page))
                .as("pages that docs/README.md must list")
                .isEmpty();
    }

    @Test
    void the_readme_links_to_the_index() {
        assertThat(ManualPage.read(SourceTree.ROOT.resolve("README.md")).relativeLinks())
                .map(ManualPage.Link::target)
                .contains(INDEX);
    }

    @Test
    void anchors_and_links_are_read_as_github_reads_them() {
        ManualPage page = ManualPage.of(INDEX, """
                # Kubernetes' `--flag`, and [more](a.md)
                ## Twice
                ## Twice
                ```sh
                # a comment, and [no link](b.md)
                ```
                `[no link](c.md)`, [`a link`](#twice), [the web](https://example.org/d.md)
                """);

        assertThat(page.anchors()).containsExactly("kubernetes---flag-and-more", "twice", "twice-1");
        assertThat(page.relativeLinks()).map(ManualPage.Link::text).containsExactly("a.md", "#twice");
    }

    private static boolean exists(Path target, String anchor) {
        Path page = Files.isDirectory(target) ? target.resolve("README.md") : target;
        if (anchor.isEmpty() || !page.toString().endsWith(".md")) {
            return Files.exists(target);
        }
        return isPage(page) && ManualPage.read(page).anchors().contains(anchor);
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md") && Files.isRegularFile(file);
    }

    /** The Markdown files at any depth, without those in the output of a build. */
    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        Files.walkFileTree(SourceTree.ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean isOutput = folder.endsWith("target") && Files.exists(folder.resolveSibling("pom.xml"));
                return isOutput || folder.endsWith(".git") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isPage(file)) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages.stream().sorted().toList();
    }
}
