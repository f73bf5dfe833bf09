package dev.binnacle.config;

import dev.binnacle.backup.console.Times;
import dev.binnacle.backup.location.BackupUrl;
import java.time.Duration;

/** The flags of the continuous backup. */
final class BackupFlags {
    private BackupFlags() {}

    static MemberConfig.BackupSettings read(FlagValues values) throws ConfigException {
        try {
            return new MemberConfig.BackupSettings(
                    BackupUrl.parse(values.text("backup-url")),
                    values.text("backup-key-file"),
                    duration(values, "backup-retention"),
                    duration(values, "backup-base-interval"));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(ConfigException.USAGE, "invalid value for --backup-url: " + e.getMessage());
        }
    }

    private static Duration duration(FlagValues values, String name) throws ConfigException {
        String text = values.text(name).isBlank() ? FlagTable.FLAGS.get(name).defaultValue() : values.text(name);
        return Times.parseDuration(text)
                .filter(duration -> duration.toSeconds() > 0)
                .orElseThrow(() -> values.invalidValue(name, "is a duration of at least a second, such as 12h or 30d"));
    }
}
