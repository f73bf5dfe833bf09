package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Java code that the manual shows is code that runs. The suite {@code testing} runs the example project. */
class WorkedExamplePageTest {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java$(.*?)^```$");
    private static final Path SOURCES = SourceTree.ROOT.resolve("docs/examples/test-with-etcd/src");

    @Test
    void every_block_of_java_is_part_of_the_example_project() {
        String sources = Stream.of("main/java/JobQueue.java", "main/java/Worker.java", "test/java/JobQueueTest.java")
                .map(file -> withoutLayout(SourceTree.read(SOURCES.resolve(file))))
                .collect(Collectors.joining());

        assertBlocksAreIn(sources, "docs/clients/java.md");
    }

    @Test
    void the_property_on_the_page_of_the_tests_is_one_that_runs() {
        Path test = SourceTree.ROOT.resolve("impl/raft/src/test/java/dev/binnacle/raft/quorum/QuorumProperties.java");

        assertBlocksAreIn(withoutLayout(SourceTree.read(test)), "docs/internals/development.md");
    }

    private static void assertBlocksAreIn(String sources, String page) {
        List<String> blocks = JAVA_BLOCK
                .matcher(SourceTree.read(SourceTree.ROOT.resolve(page)))
                .results()
                .map(block -> withoutLayout(block.group(1)))
                .toList();

        assertThat(blocks).isNotEmpty();
        assertThat(blocks)
                .filteredOn(block -> !sources.contains(block))
                .as("blocks of %s that differ from their source", page)
                .isEmpty();
    }

    private static String withoutLayout(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }
}
