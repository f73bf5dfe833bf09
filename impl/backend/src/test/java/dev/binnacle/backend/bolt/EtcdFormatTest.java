package dev.binnacle.backend.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdFormatTest {
    private record OneEntry(String bucket, String key, String value) implements BucketSource {
        @Override
        public void forEach(String name, Visitor visitor) throws IOException {
            if (name.equals(bucket)) {
                visitor.visit(key.getBytes(UTF_8), value.getBytes(UTF_8));
            }
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, clusterVersion, 3.7.0, false",
        "cluster, clusterVersion, 3.8.0, true",
        "meta,    storageVersion, 4.0,   true",
        "meta,    storageVersion, '',    false",
        "meta,    other,          4.0,   false"
    })
    void a_database_is_refused_only_if_it_names_a_later_release(
            String bucket, String key, String value, boolean isRefused) {
        Throwable refusal = catchThrowable(() -> EtcdFormat.requireKnown(new OneEntry(bucket, key, value)));

        assertThat(refusal instanceof IOException).isEqualTo(isRefused);
    }

    @Test
    void a_known_version_is_returned() throws IOException {
        assertThat(EtcdFormat.requireKnown("3.5")).isEqualTo("3.5");
    }
}
