package dev.binnacle.reports.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.binnacle.reports.run.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTextTest {
    @Test
    void whole_numbers_have_no_point_and_constants_have_their_names_in_the_format() {
        assertThat(JsonText.of(Map.of(Metric.P50_US, Arrays.asList(2.0, 2.5, Long.MAX_VALUE, null, Metric.MAX_US))))
                .isEqualTo("{\"p50Us\":[2,2.5,9223372036854775807,null,\"maxUs\"]}");
    }

    @Test
    void only_text_for_a_page_has_escapes_for_html() {
        assertThat(JsonText.of("--name=</script>")).isEqualTo("\"--name=</script>\"");
        assertThat(JsonText.inScript("</script>")).doesNotContain("<");
    }

    @Test
    void a_value_that_is_no_number_is_refused() {
        assertThatIllegalArgumentException().isThrownBy(() -> JsonText.of(List.of(Double.NaN)));
    }
}
