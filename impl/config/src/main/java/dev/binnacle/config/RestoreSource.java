package dev.binnacle.config;

import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Moment;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The value of {@code --initial-restore}. It names one state for ever, because the flag stays in the configuration:
 * "the newest" would restore without anybody's decision whenever all volumes are missing.
 *
 * @param location the URL of a backup, the path of a snapshot, or the name of a member
 * @param moment present for a backup
 * @param decidedAt present for a member: data that was restored after this time is not restored again
 * @param keyFile {@code --backup-key-file}
 */
public record RestoreSource(
        String text, String location, Optional<Moment> moment, Optional<Instant> decidedAt, String keyFile) {
    private static final String MEMBER = "member:";
    private static final Instant DECIDED_AT_MIN = Instant.parse("2025-02-01T00:00:00Z");
    private static final Instant DECIDED_AT_MAX = Instant.parse("2200-01-01T00:00:00Z");

    static RestoreSource parse(String text, String keyFile) throws ConfigException {
        if (text.startsWith(MEMBER)) {
            return ofMember(text, keyFile);
        }
        if (!text.contains("://")) {
            return new RestoreSource(text, text, Optional.empty(), Optional.empty(), keyFile);
        }
        int at = text.lastIndexOf('@');
        try {
            Moment moment = momentOf(text.substring(at + 1));
            String url = text.substring(0, at);
            var _ = BackupUrl.parse(url);
            return new RestoreSource(text, url, Optional.of(moment), Optional.empty(), keyFile);
        } catch (DateTimeParseException e) {
            throw ConfigException.invalid("--initial-restore must end with @ and a point of 'binnacle backup list', a"
                    + " revision, or a time such as 2026-03-04T09:15:00Z");
        } catch (IllegalArgumentException e) {
            throw ConfigException.invalid("--initial-restore: " + e.getMessage());
        }
    }

    private static RestoreSource ofMember(String text, String keyFile) throws ConfigException {
        int at = text.lastIndexOf('@');
        try {
            Instant time = OffsetDateTime.parse(text.substring(at + 1)).toInstant();
            if (time.isBefore(DECIDED_AT_MIN) || time.isAfter(DECIDED_AT_MAX)) {
                throw ConfigException.invalid("--initial-restore=member:NAME needs the present time, not " + time);
            }
            return new RestoreSource(
                    text, text.substring(MEMBER.length(), at), Optional.empty(), Optional.of(time), keyFile);
        } catch (DateTimeParseException e) {
            throw ConfigException.invalid("--initial-restore=member:NAME must end with @ and the present time, as"
                    + " 'date -u +%FT%TZ' prints it; all members need the same value");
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
