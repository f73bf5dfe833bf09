package dev.binnacle.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.history.input.ByteLineReader;
import dev.binnacle.history.input.EdnReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The readers return the same values for every size of the pieces in which a stream returns its data. */
class PartialReadsTest {
    private static final byte[] MARKER = "jepsen.util - ".getBytes(StandardCharsets.US_ASCII);
    private static final String LONG = "x".repeat(20_000); // more than a buffer holds

    /** Returns at most {@code pieceBytes} at a time. */
    private static InputStream stream(String text, int pieceBytes) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, Math.min(length, pieceBytes));
            }
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 8192})
    void edn_values_are_read_from_pieces_of_any_size(int pieceBytes) throws IOException {
        String text = "0 -12 +3 123456789012345678 1234567890123456789 4.5 7N nil true :ok word \"a b\""
                + " \"sch\u00f6n\" \"q\\\"\\n\" [1 2]"
                + " (3) #{4} {:a 1, :b [2 nil]} #inst \"t\" 0x1F ##Inf 8.0 99999999999999999999"
                + " 1/3 #_ 5 \\a #object[a \"b\"] ; no value\n\""
                + LONG + "\" 9";
        EdnReader reader = new EdnReader(stream(text, pieceBytes), Nil.NIL, 1);

        List<Object> values = new ArrayList<>();
        for (Object next = reader.next(); next != null; next = reader.next()) {
            values.add(next);
        }

        assertThat(values)
                .containsExactly(
                        0L,
                        -12L,
                        3L,
                        123456789012345678L,
                        1234567890123456789L,
                        4.5,
                        7L,
                        Nil.NIL,
                        true,
                        "ok",
                        "word",
                        "a b",
                        "sch\u00f6n",
                        "q\"\n",
                        List.of(1L, 2L),
                        List.of(3L),
                        Set.of(4L),
                        Map.of("a", 1L, "b", List.of(2L, Nil.NIL)),
                        "t",
                        31L,
                        Double.POSITIVE_INFINITY,
                        8L,
                        new BigInteger("99999999999999999999"),
                        "1/3",
                        "a",
                        List.of("a", "b"),
                        LONG,
                        9L);
    }

    @ParameterizedTest
    @CsvSource({
        "{:a 1 :b}, a map has a key without a value",
        "{:a, the input ends before '}'",
        "[1 2, the input ends before ']'",
        "\"a, the input ends in a string",
        "}, unexpected '}'"
    })
    void malformed_edn_is_named(String text, String message) {
        assertThatThrownBy(() -> new EdnReader(stream(text, 3), Nil.NIL, 1).next())
                .isInstanceOf(IOException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 8192})
    void lines_are_read_from_pieces_of_any_size(int pieceBytes) throws IOException {
        String text = "\njepsen.util - 1\n" + LONG + "jepsen.util - 2" + LONG
                + "\n\njepsen.util \nINFO jepsen.util - 3\r\n" + "jepsen.jepsen.util - 4";
        ByteLineReader lines = new ByteLineReader(stream(text, pieceBytes));

        List<String> behind = new ArrayList<>();
        while (lines.next()) {
            byte[] rest = lines.textAfter(MARKER);
            behind.add(rest == null ? "" : new String(rest, StandardCharsets.UTF_8));
        }

        assertThat(behind).containsExactly("", "1\n", "2" + LONG + "\n", "", "", "3\r\n", "4\n");
    }
}
