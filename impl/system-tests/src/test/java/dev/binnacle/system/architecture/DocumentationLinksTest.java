package dev.binnacle.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DocumentationLinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)[^)]*\\)");
    private static final int FOLDER_DEPTH_MAX = 3;

    @Test
    void every_relative_link_leads_to_a_file() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            LINK.matcher(SourceTree.read(page))
                    .results()
                    .map((MatchResult link) -> link.group(1))
                    .filter(target -> !target.contains("://"))
                    .filter(target -> !Files.exists(page.resolveSibling(target)))
                    .forEach(target -> broken.add(SourceTree.nameOf(page) + ": " + target));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void the_readme_links_to_every_page_of_the_manual() throws IOException {
        String readme = SourceTree.read(SourceTree.ROOT.resolve("README.md"));
        assertThat(pages())
                .map(SourceTree::nameOf)
                .filteredOn(name -> name.startsWith("docs/"))
                .allSatisfy(name -> assertThat(readme).contains("(" + name + ")"));
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.find(
                SourceTree.ROOT,
                FOLDER_DEPTH_MAX,
                (file, attributes) -> file.toString().endsWith(".md"))) {
            return files.filter(file -> !SourceTree.nameOf(file).contains("target/"))
                    .sorted()
                    .toList();
        }
    }
}
