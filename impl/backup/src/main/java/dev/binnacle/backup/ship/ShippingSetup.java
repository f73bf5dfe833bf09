package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.location.BackupTarget;

/** Where and how a backup is written. */
public record ShippingSetup(BackupTarget target, BackupKey key, ShippingPolicy policy, KnownTimeline known) {}
