package dev.binnacle.config;

import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Moment;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The value of {@code --initial-restore}. It names one state for ever, because the flag stays in the configuration:
 * "the newest" would restore without anybody's decision whenever all volumes are missing.
 *
 * @param location the URL of a backup, or the path of a snapshot
 * @param moment empty for a snapshot
 * @param keyFile {@code --backup-key-file}
 */
public record RestoreSource(String text, String location, Optional<Moment> moment, String keyFile) {
    static RestoreSource parse(String text, String keyFile) throws ConfigException {
        if (!text.contains("://")) {
            return new RestoreSource(text, text, Optional.empty(), keyFile);
        }
        int at = text.lastIndexOf('@');
        try {
            Moment moment = momentOf(text.substring(at + 1));
            String url = text.substring(0, at);
            var unused = BackupUrl.parse(url);
            return new RestoreSource(text, url, Optional.of(moment), keyFile);
        } catch (DateTimeParseException e) {
            throw ConfigException.invalid("--initial-restore must end with @ and a point of 'binnacle backup list', a"
                    + " revision, or a time such as 2026-03-04T09:15:00Z");
        } catch (IllegalArgumentException e) {
            throw ConfigException.invalid("--initial-restore: " + e.getMessage());
        }
    }

    private static Moment momentOf(String text) {
        if (text.matches("[0-9]{1,18}")) {
            return new Moment.AtRevision(Long.parseLong(text));
        }
        return Moment.AtPoint.isToken(text)
                ? Moment.AtPoint.parse(text)
                : new Moment.AtTime(OffsetDateTime.parse(text).toInstant());
    }
}
