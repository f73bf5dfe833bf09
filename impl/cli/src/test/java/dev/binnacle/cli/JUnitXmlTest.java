package dev.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.JUnitXml.Outcome;
import dev.binnacle.cli.JUnitXml.TestCase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JUnitXmlTest {
    @Test
    void each_outcome_has_its_element_and_its_count() {
        List<TestCase> cases = List.of(
                new TestCase("c", "a", Duration.ofMillis(5), Outcome.PASSED, List.of("fine")),
                new TestCase("c", "b", null, Outcome.FAILED, List.of("lost", "key 1")),
                new TestCase("c", "c", null, Outcome.ERROR, List.of("busy")),
                new TestCase("c", "d", null, Outcome.SKIPPED, List.of("no root")));

        assertThat(new JUnitXml("run", Instant.EPOCH, Duration.ofSeconds(2), cases).text())
                .isEqualTo("""
                        <?xml version="1.0" encoding="UTF-8"?>
                        <testsuite name="run" tests="4" failures="1" errors="1" skipped="1" \
                        timestamp="1970-01-01T00:00:00Z" time="2.000">
                          <testcase classname="c" name="a" time="0.005"><system-out>fine</system-out></testcase>
                          <testcase classname="c" name="b"><failure message="lost">lost
                        key 1</failure></testcase>
                          <testcase classname="c" name="c"><error message="busy">busy</error></testcase>
                          <testcase classname="c" name="d"><skipped message="no root">no root</skipped></testcase>
                        </testsuite>
                        """);
    }

    @Test
    void any_text_stays_text() {
        var hostile = new TestCase("c", "\"\0", null, Outcome.FAILED, List.of("</failure>" + (char) 0xD800));

        assertThat(new JUnitXml("run", null, null, List.of(hostile)).text())
                .contains("name=\"&quot;?\"", ">&lt;/failure&gt;?</failure>");
    }
}
