package dev.binnacle.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionOptionsTest {
    @ParameterizedTest
    @CsvSource({"1m30s, 90000", "1.5s, 1500", "1h, 3600000", "500us, 1"})
    void a_timeout_may_have_any_form_that_etcdctl_takes(String text, long ms) throws IOException {
        assertThat(ConnectionOptions.milliseconds("--dial-timeout", text)).isEqualTo(ms);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "-1s", "soon"})
    void another_text_is_refused_with_an_example(String text) {
        assertThatThrownBy(() -> ConnectionOptions.milliseconds("--dial-timeout", text))
                .hasMessage("--dial-timeout takes a duration such as 500ms or 1m30s, not '" + text + "'");
    }
}
