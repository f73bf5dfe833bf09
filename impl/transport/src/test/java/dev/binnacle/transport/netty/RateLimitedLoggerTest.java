package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RateLimitedLoggerTest {
    private final AtomicLong clockNs = new AtomicLong(5);
    private final LogCapture log = new LogCapture();
    private final RateLimitedLogger logger = new RateLimitedLogger(TransportContext.LOG, clockNs::get);

    @AfterEach
    void stop() {
        log.close();
    }

    @Test
    void repeated_lines_are_suppressed_and_counted() {
        logger.warn("key", "first");
        logger.warn("key", "second");
        logger.warn("key", "third");
        clockNs.addAndGet(TimeUnit.SECONDS.toNanos(10));
        logger.warn("key", "fourth");
        clockNs.addAndGet(TimeUnit.SECONDS.toNanos(10));
        logger.warn("key", "fifth");

        assertThat(log.lines)
                .containsExactly("WARN first", "WARN fourth (2 more like this were not logged)", "WARN fifth");
    }

    @Test
    void each_key_has_its_own_limit() {
        logger.warn("key", "one");
        logger.warn("other", "two");

        assertThat(log.lines).containsExactly("WARN one", "WARN two");
    }

    @Test
    void at_most_256_keys_are_remembered() {
        for (int i = 0; i < 256; i++) {
            logger.warn("key " + i, "line");
        }
        logger.warn("key 0", "again");
        assertThat(log.lines).hasSize(256);

        logger.warn("key 256", "line");
        logger.warn("key 0", "again");

        assertThat(log.lines).hasSize(258);
    }
}
