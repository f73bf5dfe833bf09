package dev.binnacle.config;

import dev.binnacle.backup.console.Times;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.location.ServerSideEncryption;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import java.time.Duration;

/** The flags of the continuous backup. */
final class BackupFlags {
    private BackupFlags() {}

    static MemberConfig.BackupSettings read(FlagValues values) throws ConfigException {
        try {
            return new MemberConfig.BackupSettings(
                    withEncryption(BackupUrl.parse(values.text("backup-url")), values),
                    values.text("backup-key-file"),
                    duration(values, "backup-interval", ShippingPolicy.INTERVAL_MIN),
                    duration(values, "backup-base-interval", ShippingPolicy.DURATION_MIN),
                    new RetentionPolicy(
                            duration(values, "backup-retention", ShippingPolicy.DURATION_MIN),
                            count(values, "backup-keep-daily"),
                            count(values, "backup-keep-weekly"),
                            count(values, "backup-keep-monthly")));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(ConfigException.USAGE, "invalid value for --backup-url: " + e.getMessage());
        }
    }

    private static BackupUrl withEncryption(BackupUrl url, FlagValues values) throws ConfigException {
        try {
            return url.with(
                    ServerSideEncryption.parse(values.text("backup-sse"), values.text("backup-sse-kms-key-id")));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(ConfigException.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private static String textOf(FlagValues values, String name) {
        return values.text(name).isBlank()
                ? FlagTable.FLAGS.get(name).defaultValue()
                : values.text(name).strip();
    }

    private static Duration duration(FlagValues values, String name, Duration minimum) throws ConfigException {
        try {
            return Times.parseDuration(textOf(values, name), minimum);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(ConfigException.USAGE, "invalid value for --" + name + ": " + e.getMessage());
        }
    }

    private static int count(FlagValues values, String name) throws ConfigException {
        if (!textOf(values, name).matches("[0-9]{1,6}")) {
            throw values.invalidValue(name, "is a number of bases, such as 12");
        }
        return Integer.parseInt(textOf(values, name));
    }
}
