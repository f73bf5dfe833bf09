package dev.binnacle.backup.ship;

import dev.binnacle.backup.journal.ChangeJournal;
import java.util.random.RandomGenerator;

/**
 * What the parts of a {@link Shipper} share.
 *
 * @param target that of the setup
 */
record ShippingContext(
        BackupSource source, ShippingSetup setup, ShippingClock clock, RandomGenerator random, ClockedTarget target) {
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
