package dev.binnacle.config.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

class LogSetupTest {
    /** A renamed class would bring the stack traces of JDK 26 back, and no test on JDK 25 would see them. */
    @Test
    void only_the_class_of_chronicle_that_warns_for_each_segment_loses_its_warnings() throws ClassNotFoundException {
        Class<?> mappedFile = Class.forName(
                "net.openhft.chronicle.bytes.internal.ChunkedMappedFile",
                false,
                getClass().getClassLoader());

        LoggerContext context = LogSetup.reset("debug").getLoggerContext();

        assertThat(context.getLogger(mappedFile).isWarnEnabled()).isFalse();
        assertThat(context.getLogger(mappedFile).isErrorEnabled()).isTrue();
        assertThat(context.getLogger("net.openhft.chronicle.queue").isWarnEnabled())
                .isTrue();
    }
}
