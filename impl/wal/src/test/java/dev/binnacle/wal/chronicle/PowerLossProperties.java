package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** After a power loss, the log contains everything that was forced and nothing that was never appended. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class PowerLossProperties {
    private static final int POWER_LOSSES = 6;
    private static final int STEPS_MAX = 12;
    private static final int WORK_OPERATIONS_MAX = 40;
    private static final int START_OPERATIONS_MAX = 20;

    private static WalConfig config(Path directory) {
        return new WalConfig(directory, new WalIdentity(0xc1, 0xa1), 4_000, WalConfig.BLOCK_BYTES_MIN);
    }

    @Property(tries = 40)
    void a_power_loss_loses_nothing_that_was_forced(@ForAll long seed, @ForAll LogImplementation implementation)
            throws IOException {
        try (TempDirectory temp = new TempDirectory()) {
            Random random = new Random(seed);
            Path directory = temp.path("start0");
            PowerLossStorage storage = new PowerLossStorage(directory);
            LogWithModel log = new LogWithModel(implementation.open(config(directory), storage), seed);

            for (int powerLoss = 1; powerLoss <= POWER_LOSSES; powerLoss++) {
                if (random.nextBoolean()) {
                    runRandomSteps(log, storage, random);
                    restart(log, implementation, storage);
                }
                runRandomSteps(log, storage, random);
                storage = storageAfterPowerLoss(storage, temp.path("start" + powerLoss), random);
                log.log().close();
                if (random.nextBoolean()) {
                    storage.losePowerAfter(random.nextInt(START_OPERATIONS_MAX));
                    tryOpen(implementation, storage);
                    storage = storageAfterPowerLoss(storage, temp.path("restart" + powerLoss), random);
                }
                PowerLossStorage finalStorage = storage;
                log.openAndCompare(() -> implementation.open(config(finalStorage.directory()), finalStorage));
            }

            log.log().close();
        }
    }

    /** With small entries the file seldom grows, so most forces cover only the range of the new records. */
    @Property(tries = 20)
    void small_entries_that_were_forced_one_by_one_survive(@ForAll long seed) throws IOException {
        try (TempDirectory temp = new TempDirectory()) {
            Random random = new Random(seed);
            int count = 1 + random.nextInt(60);
            PowerLossStorage storage = new PowerLossStorage(temp.path("before"));
            try (WriteAheadLog log = ChronicleLog.open(LogFixture.singleSegmentConfig(storage.directory()), storage)) {
                for (int index = 1; index <= count; index++) {
                    log.append(null, LogFixture.entries(index, index));
                    log.force();
                }
                storage.writePossibleCrashState(temp.path("after"), random);
            }

            assertThat(LogFixture.indices(
                            LogImplementation.CHRONICLE, LogFixture.singleSegmentConfig(temp.path("after"))))
                    .hasSize(count);
        }
    }

    /** Performs random operations, the last of which may be interrupted by a power loss. */
    private static void runRandomSteps(LogWithModel log, PowerLossStorage storage, Random random) {
        if (random.nextBoolean()) {
            storage.losePowerAfter(random.nextInt(WORK_OPERATIONS_MAX));
        }
        try {
            for (int step = random.nextInt(STEPS_MAX); step >= 0; step--) {
                log.step();
            }
        } catch (WalException e) {
            assertThat(e).hasMessageContaining("the power is off");
        }
    }

    /** Restarts only the process. Records that the log then recovers must survive a later power loss, forced or not. */
    private static void restart(LogWithModel log, LogImplementation implementation, PowerLossStorage storage) {
        storage.losePowerAfter(Integer.MAX_VALUE);
        log.reopen(() -> implementation.open(config(storage.directory()), storage));
    }

    /** Opens the log, which a power loss may interrupt. */
    private static void tryOpen(LogImplementation implementation, PowerLossStorage storage) {
        try {
            implementation.open(config(storage.directory()), storage).close();
        } catch (WalException e) {
            assertThat(e).hasMessageContaining("the power is off");
        }
    }

    private static PowerLossStorage storageAfterPowerLoss(PowerLossStorage storage, Path next, Random random)
            throws IOException {
        storage.writePossibleCrashState(next, random);
        PowerLossStorage nextStorage = new PowerLossStorage(next);
        nextStorage.markAllDurable();
        return nextStorage;
    }
}
