package dev.binnacle.testing.server;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.binnacle.config.log.JsonLayout;
import dev.binnacle.config.log.LogSetup;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Passes each log line to the member in this JVM whose thread wrote it, and discards all others. */
public final class MemberLogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final InheritableThreadLocal<RunningServer> OWNER = new InheritableThreadLocal<>();

    private static @Nullable MemberLogAppender installed; // guarded by the class

    private final JsonLayout layout = new JsonLayout();

    private MemberLogAppender() {}

    /**
     * Replaces Logback's default, which prints everything. The application has its own copy of Logback. A command of
     * Binnacle that has run in this JVM has stopped the appender, which is then installed again.
     */
    public static synchronized void install() {
        if (installed == null || !installed.isStarted()) {
            // While another thread initializes SLF4J, it returns a substitute.
            Poll.until("Logback", () -> LoggerFactory.getILoggerFactory() instanceof LoggerContext);

            Logger root = LogSetup.reset("info");
            MemberLogAppender appender = new MemberLogAppender();
            appender.setContext(root.getLoggerContext());
            appender.start();
            root.addAppender(appender);
            installed = appender;
        }
    }

    /** The current thread and the threads that it starts belong to this member. */
    static void setOwner(RunningServer server) {
        install();
        OWNER.set(server);
    }

    @Override
    protected void append(ILoggingEvent event) {
        RunningServer owner = OWNER.get();
        if (owner != null) {
            owner.onLogLine(layout.doLayout(event).stripTrailing());
        }
    }
}
