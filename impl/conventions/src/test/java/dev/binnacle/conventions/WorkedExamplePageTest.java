package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The code on the page of the worked example is that of the example project, which the suite {@code testing} runs. */
class WorkedExamplePageTest {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java$(.*?)^```$");
    private static final Path SOURCES = SourceTree.ROOT.resolve("docs/examples/test-with-etcd/src");

    @Test
    void every_block_of_java_is_part_of_the_example_project() {
        String sources = Stream.of("main/java/JobQueue.java", "main/java/Worker.java", "test/java/JobQueueTest.java")
                .map(file -> withoutLayout(SourceTree.read(SOURCES.resolve(file))))
                .collect(Collectors.joining());
        List<String> blocks = JAVA_BLOCK
                .matcher(SourceTree.read(SourceTree.ROOT.resolve("docs/clients/java.md")))
                .results()
                .map(block -> withoutLayout(block.group(1)))
                .toList();

        assertThat(blocks).isNotEmpty();
        assertThat(blocks)
                .filteredOn(block -> !sources.contains(block))
                .as("blocks of docs/clients/java.md that differ from the example project")
                .isEmpty();
    }

    private static String withoutLayout(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }
}
