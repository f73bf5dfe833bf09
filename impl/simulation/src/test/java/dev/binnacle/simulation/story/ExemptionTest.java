package dev.binnacle.simulation.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExemptionTest {
    private static final Path MANUAL = Path.of("../../docs/internals/data-rules.md");

    @Test
    void the_exemptions_are_the_exceptions_of_the_manual() throws IOException {
        List<String> cases = Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.startsWith("| exemption |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("`", -1)[1])
                .toList();

        assertThat(Stream.of(Exemption.values()).map(Exemption::name)).containsExactlyElementsOf(cases);
    }

    @ParameterizedTest
    @CsvSource({
        "found 1 new; snapshot; grow; grow; back 00 -- --, TWO_MAJORITIES",
        "found 1 new; grow; snapshot; grow; back 00 -- --,",
        "found 3 new; snapshot; grow; grow; stop; back 00 00 -- -- --, TWO_MAJORITIES",
        "found 3 new; snapshot; grow; grow; stop; back 00 -- -- -- --,",
        "found 3 new; snapshot; stop; restore rrr; run 12; empty 2; run 23,",
        "found 3 new; snapshot; stop; back 00 00 11; forget 3; run 12; forget 1, NO_MARKS",
        "found 3 new; snapshot; stop; back 00 00 11; forget 123; run 12,",
        "found 3 new; snapshot; stop; back 00 11 11; forget 3; run 12; forget 1,",
        "found 3 new; snapshot; stop; back 00 00 11; run 12; forget 12,"
    })
    void a_story_is_exempt_only_in_these_cases(String story, @Nullable Exemption exemption) {
        assertThat(Exemption.of(Story.parse(story))).isEqualTo(Optional.ofNullable(exemption));
    }
}
