package dev.binnacle.backup.ship;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.location.BackupTarget;
import java.util.random.RandomGenerator;

/** What the parts of a {@link Shipper} share. */
record ShippingContext(BackupSource source, ShippingSetup setup, ShippingClock clock, RandomGenerator random) {
    BackupTarget target() {
        return setup.target();
    }

    ShippingPolicy policy() {
        return setup.policy();
    }

    ChangeJournal journal() {
        return source.journal();
    }

    long nowMs() {
        return clock.nowMs();
    }
}
