package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Runs random operations on both logs and compares them with a model and with each other. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class LogProperties {
    private static final int STEPS = 60;
    private static final WalIdentity IDENTITY = new WalIdentity(0xc1, 0xa1);

    private static WalConfig config(Path directory) {
        return new WalConfig(directory, IDENTITY, 6_000, WalConfig.BLOCK_BYTES_MIN);
    }

    @Property(tries = 25)
    void both_logs_match_the_model_after_each_restart(@ForAll long seed) throws IOException {
        try (TempDirectory temp = new TempDirectory()) {
            WalConfig chronicle = config(temp.path("chronicle"));
            WalConfig plain = config(temp.path("plain"));
            LogWithModel chronicleLog = new LogWithModel(LogImplementation.CHRONICLE.open(chronicle), seed);
            LogWithModel plainLog = new LogWithModel(LogImplementation.PLAIN.open(plain), seed);
            Random random = new Random(seed);

            for (int i = 0; i < STEPS; i++) {
                chronicleLog.step();
                plainLog.step();
                if (random.nextInt(12) == 0) {
                    chronicleLog.force();
                    plainLog.force();
                    chronicleLog.reopen(() -> LogImplementation.CHRONICLE.open(chronicle));
                    plainLog.reopen(() -> LogImplementation.PLAIN.open(plain));
                    assertThat(chronicleLog.newest()).isEqualTo(plainLog.newest());
                }
            }

            chronicleLog.log().close();
            plainLog.log().close();
        }
    }

    @Property(tries = 25)
    void a_restart_without_a_force_recovers_at_least_what_was_forced(
            @ForAll long seed, @ForAll LogImplementation implementation) throws IOException {
        try (TempDirectory temp = new TempDirectory()) {
            WalConfig config = config(temp.path("log"));
            LogWithModel log = new LogWithModel(implementation.open(config), seed);
            Random random = new Random(seed);

            for (int i = 0; i < STEPS; i++) {
                log.step();
                if (random.nextInt(8) == 0) {
                    log.reopen(() -> implementation.open(config));
                }
            }

            log.log().close();
        }
    }
}
