package dev.binnacle.checker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.checker.report.Report;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Outcome;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The values that Java's clients use count by their content. */
class JavaValuesTest {
    private static final List<Function<String, Object>> FORMS = List.of(
            text -> text.getBytes(UTF_8),
            text -> ByteBuffer.wrap(text.getBytes(UTF_8)),
            text -> new int[] {text.charAt(0)},
            text -> new byte[][] {text.getBytes(UTF_8)},
            text -> Arrays.asList(null, text.getBytes(UTF_8)),
            text -> Map.of(text.getBytes(UTF_8), 1),
            text -> Optional.of(text.getBytes(UTF_8)));

    private static Report writeAndRead(String model, Function<String, Object> form, @Nullable String read) {
        boolean isText = model.equals("key-value");
        HistoryBuilder builder = new HistoryBuilder();
        builder.complete(
                builder.invoke(0, 10, isText ? "put" : "write", form.apply("k"), form.apply("v")),
                20,
                Outcome.OK,
                null);
        builder.complete(
                builder.invoke(1, 30, isText ? "get" : "read", form.apply("k"), null),
                40,
                Outcome.OK,
                read == null ? null : form.apply(read));
        return Checker.report(
                builder.build(HistorySource.of("values", "test")),
                CheckOptions.defaults().withModel(model));
    }

    @Test
    void a_right_read_passes_and_a_wrong_or_empty_one_does_not() {
        for (Function<String, Object> form : FORMS) {
            for (String model : FORMS.indexOf(form) < 4 ? List.of("register", "key-value") : List.of("register")) {
                assertThat(writeAndRead(model, form, "v").text()).startsWith("LINEARIZABLE");
                assertThat(writeAndRead(model, form, "w").text()).startsWith("VIOLATION");
                assertThat(writeAndRead(model, form, null).text()).startsWith("VIOLATION");
            }
        }
    }

    @Test
    void an_explanation_shows_the_bytes() {
        assertThat(writeAndRead("register", FORMS.get(0), "w").text()).contains("read #bytes \"k\" -> #bytes \"w\"");
    }

    @Test
    void a_client_may_reuse_its_array() {
        byte[] buffer = {1};
        HistoryBuilder builder = new HistoryBuilder();
        builder.complete(builder.invoke(0, 10, "write", null, buffer), 20, Outcome.OK, null);
        buffer[0] = 2;
        builder.complete(builder.invoke(0, 30, "read", null, null), 40, Outcome.OK, buffer);

        assertThat(Checker.report(builder.build(HistorySource.of("reused", "test")), CheckOptions.defaults())
                        .verdict())
                .isEqualTo(Verdict.VIOLATION);
    }

    @SuppressWarnings("ArrayRecordComponent") // the mistake under test
    private record Key(byte[] bytes) {}

    @Test
    void keys_that_are_compared_by_identity_are_refused() {
        for (Object key : List.of(new Object(), new Key(new byte[1]))) {
            assertThatThrownBy(() -> new HistoryBuilder().invoke(0, 0, "read", key, null))
                    .hasMessageContaining("compared by identity");
        }
    }
}
