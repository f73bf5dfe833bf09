package dev.binnacle.spec.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastWordsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '$',
            value = {
                "134 | raft: log.c:9: f: Assertion `n > 0' failed.~Aborted"
                        + " | raft: log.c:9: f: Assertion `n > 0' failed.",
                "101 | thread 'main' (71) panicked at /a/b/raft.rs:5:1:~no entry~note: more"
                        + " | panicked at raft.rs:5:1: no entry",
                "2 | panic: out of range~~goroutine 1:~log.(*Logger).Panicf(0x1) | panic: out of range",
                "1 | Traceback:~  File \"/a/r.py\", line 3, in f~    assert n~AssertionError"
                        + " | AssertionError (File \"r.py\", line 3, in f)",
                "139 | a line of the log | the signal SIGSEGV",
                "134 | the log has a gap~Aborted | the signal SIGABRT after: the log has a gap",
                "7 | no disk | nothing",
                "0 | no assertion has failed | nothing",
                "137 | fatal: killed from outside | nothing"
            })
    void only_an_assertion_or_a_fatal_signal_is_a_death(int exitCode, String lines, String cause) {
        var words = new LastWords();
        Stream.of(lines.split("~", -1)).forEach(words::add);

        assertThat(words.causeOf(exitCode).orElse("nothing")).isEqualTo(cause);
    }
}
