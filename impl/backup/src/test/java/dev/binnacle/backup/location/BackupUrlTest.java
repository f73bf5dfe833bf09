package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupUrlTest {
    @ParameterizedTest
    @CsvSource({"' S3://', true", "file:/a, true", "/a, false", "gs://a, false"})
    void a_text_is_meant_as_a_url_if_it_has_one_of_the_schemes(String text, boolean isUrl) {
        assertThat(BackupUrl.isUrl(text)).isEqualTo(isUrl);
    }

    @Test
    void a_prefix_has_at_most_800_bytes() {
        assertThat(BackupUrl.parse("s3://bucket/" + "a".repeat(800)).path()).hasSize(800);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BackupUrl.parse("s3://bucket/" + "a".repeat(801)))
                .withMessage("the prefix of a backup may have at most 800 bytes");
    }

    @ParameterizedTest
    @CsvSource({
        "s3://user@bucket, has only a bucket and a prefix",
        "s3://host:9000/bucket, has only a bucket and a prefix",
        "s3://bucket/a?region=b, has only a bucket and a prefix",
        "s3:///a, needs the name of a bucket",
        "file://mnt/a, has three slashes",
        "https://host/bucket, set the variable AWS_ENDPOINT_URL"
    })
    void each_mistake_has_its_remedy(String text, String remedy) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BackupUrl.parse(text))
                .withMessageContaining(remedy);
    }
}
