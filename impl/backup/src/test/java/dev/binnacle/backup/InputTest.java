package dev.binnacle.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.console.Times;
import dev.binnacle.backup.location.BackupUrl;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times and URLs as people type them. */
class InputTest {
    private static final Instant NOW = Instant.parse("2026-11-04T12:00:00Z");
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-03-04T09:15:00Z | 2026-03-04T09:15:00Z",
                "2026-03-04t09:15:00.25+02:00 | 2026-03-04T07:15:00.250Z",
                "2026-03-04 09:15 | 2026-03-04T08:15:00Z",
                "2026-07-04  9:15 pm | 2026-07-04T19:15:00Z",
                "2026-03-04 09:15 UTC | 2026-03-04T09:15:00Z",
                "2026-03-04 09:15:00 -0500 EST | 2026-03-04T14:15:00Z",
                "2026-03-04 09:15 Asia/Tokyo | 2026-03-04T00:15:00Z",
                "yesterday 09:15 | 2026-11-03T08:15:00Z",
                "09:15 | 2026-11-04T08:15:00Z",
                "15m ago | 2026-11-04T11:45:00Z",
                "1h30m ago | 2026-11-04T10:30:00Z",
                "2 Days ago | 2026-11-02T12:00:00Z",
                "an hour ago | 2026-11-04T11:00:00Z",
                "@1772615700 | 2026-03-04T09:15:00Z"
            })
    void a_time_is_read(String text, Instant time) {
        assertThat(Times.parse(text, NOW, BERLIN)).isEqualTo(time);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-10-25 02:30 | came twice",
                "2026-03-29 02:30 | was skipped",
                "03/04/2026 09:15 | the day or the month first",
                "2026-03-04 | is a whole day",
                "2026-03-04 09:15 IST | several offsets",
                "2026-02-30 09:15 | no valid time",
                "15:00 | in the future",
                "4711 | only a number",
                "3M ago | minutes or months",
                "3 months ago | is no time"
            })
    void an_unclear_time_is_refused_with_the_cause(String text, String cause) {
        assertThatThrownBy(() -> Times.parse(text, NOW, BERLIN)).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({
        "s3://bucket/a//b/, s3://bucket/a/b",
        "S3://bucket, s3://bucket",
        "file:///mnt/a%20b+c/, file:///mnt/a b+c",
        "file:/mnt/100%, file:///mnt/100%",
        "file://localhost/mnt, file:///mnt",
        "/mnt/backup, file:///mnt/backup"
    })
    void a_url_is_read(String text, String url) {
        assertThat(BackupUrl.parse(text)).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://id:hunter2@bucket/a",
                "s3://bucket?secret=hunter2",
                "file://hunter2/a",
                "gs://hunter2",
                "s3://"
            })
    void another_url_is_refused_without_being_quoted(String text) {
        assertThatThrownBy(() -> BackupUrl.parse(text))
                .hasMessageContaining("URL")
                .hasMessageNotContaining("hunter2");
    }
}
