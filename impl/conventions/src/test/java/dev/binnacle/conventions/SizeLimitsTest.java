package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.conventions.SourceSizes.Limit;
import dev.binnacle.conventions.SourceSizes.Measure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks the limits of {@link Limit}. The file {@code size-limit-exceptions.txt} lists larger ones with their exact
 * size, so that they can only shrink.
 */
class SizeLimitsTest {
    private static final String EXCEPTIONS_FILE = "impl/system-tests/src/test/resources/size-limit-exceptions.txt";

    @Test
    void only_the_listed_exceptions_exceed_a_limit() {
        Map<String, String> sources = new TreeMap<>();
        SourceTree.javaFiles().forEach(file -> sources.put(SourceTree.nameOf(file), SourceTree.read(file)));
        Set<String> found = new TreeSet<>();
        largest(SourceSizes.of(sources)).forEach((name, size) -> found.add(name + " " + size));

        assertThat(found)
                .as(
                        "above a limit, or not as listed in %s (do not add entries, split the file or method; update entries that shrank)",
                        EXCEPTIONS_FILE)
                .containsExactlyInAnyOrderElementsOf(exceptions());
    }

    @Test
    void a_method_of_61_lines_is_found() {
        String body = "x();\n".repeat(59);

        assertThat(exceedingLimit("class A { class B { void m(int i) {\n" + body + "}}}"))
                .containsExactly(new Measure(Limit.METHOD_LINES, "A.java#A.B.m/1", 61));
        assertThat(exceedingLimit("class A { void m() {\n" + "x();\n".repeat(58) + "}}"))
                .isEmpty();
    }

    @Test
    void the_lines_of_a_method_begin_at_its_annotations_and_not_at_its_comment() {
        String comment = "/**\n" + " *\n".repeat(70) + "*/\n";

        assertThat(exceedingLimit("class A {\n" + comment + "@B\n" + "void m() {\n" + "x();\n".repeat(57) + "}}"))
                .isEmpty();
    }

    @Test
    void a_file_of_601_lines_is_found() {
        assertThat(exceedingLimit("//\n".repeat(600) + "class A {}"))
                .containsExactly(new Measure(Limit.FILE_LINES, "A.java", 601));
    }

    @Test
    void a_seventh_parameter_is_found_in_methods_and_constructors_but_not_in_records() {
        String seven = "int a, int b, int c, int d, int e, int f, int g";

        assertThat(exceedingLimit(
                        "class A { void m(%s) {} A(%s) {} record R(%s) { R {} } }".formatted(seven, seven, seven)))
                .extracting(Measure::name)
                .containsExactly("A.java#A.m/7", "A.java#A.<init>/7");
    }

    @Test
    void a_seventh_parameter_of_an_override_is_allowed() {
        assertThat(exceedingLimit("class A { @Override void m(int a, int b, int c, int d, int e, int f, int g) {} }"))
                .isEmpty();
    }

    @Test
    void an_assert_statement_is_found() {
        assertThat(exceedingLimit("class A { void m() { assert 1 < 2; } }"))
                .containsExactly(new Measure(Limit.ASSERT_STATEMENTS, "A.java", 1));
    }

    private static List<Measure> exceedingLimit(String source) {
        return SourceSizes.of(Map.of("A.java", source)).stream()
                .filter(measure -> !measure.isWithinLimit())
                .toList();
    }

    /** By limit and name; of overloads with equally many parameters the largest. */
    private static Map<String, Integer> largest(List<Measure> measures) {
        Map<String, Integer> sizes = new TreeMap<>();
        for (Measure measure : measures) {
            if (!measure.isWithinLimit()) {
                sizes.merge(measure.limit() + " " + measure.name(), measure.size(), Integer::max);
            }
        }
        return sizes;
    }

    private static List<String> exceptions() {
        return SourceTree.read(SourceTree.ROOT.resolve(EXCEPTIONS_FILE))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
