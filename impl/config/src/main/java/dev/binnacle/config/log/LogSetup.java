package dev.binnacle.config.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import ch.qos.logback.core.util.FileUtil;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.LogRotation;
import dev.binnacle.config.MemberConfig.LogSettings;
import dev.binnacle.config.PathCheck;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Sets up the log as the flags define it. */
public final class LogSetup {
    /**
     * gRPC logs client errors with stack traces. The field keeps a strong reference because the level is lost when the
     * logger is garbage-collected.
     */
    private static final java.util.logging.Logger GRPC_LOG = java.util.logging.Logger.getLogger("io.grpc");

    /** From JDK 26 on, Chronicle warns that one of its two ways to free a buffer is gone. It takes the other. */
    private static final java.util.logging.Logger CLEANER_LOG =
            java.util.logging.Logger.getLogger("net.openhft.chronicle.core.internal.cleaner");

    private LogSetup() {}

    /** For commands that run no member: only warnings and errors, on the standard error stream. */
    public static void applyForTool() {
        apply(new LogSettings("warn", false, List.of("stderr"), Optional.empty()));
    }

    /** The check with which {@link #createFiles} begins. It creates no file. */
    public static void checkFiles(LogSettings logging) throws ConfigException {
        forEachFile(logging, file -> PathCheck.requireWritableFile(file.toPath()));
    }

    /** Creates the files of the log. Logback would silently drop the lines for a file that it cannot open. */
    public static void createFiles(LogSettings logging) throws ConfigException {
        checkFiles(logging);
        forEachFile(logging, file -> {
            FileUtil.createMissingParentDirectories(file);
            // Closing a named pipe would end the process that reads it.
            if (file.isFile() || !file.exists()) {
                new FileOutputStream(file, true).close();
            }
        });
    }

    private interface FileAction {
        void run(File file) throws IOException;
    }

    private static void forEachFile(LogSettings logging, FileAction action) throws ConfigException {
        for (String output :
                logging.outputs().stream().filter(LogSettings::isFile).toList()) {
            try {
                action.run(new File(output));
            } catch (IOException e) {
                String reason = String.valueOf(e.getMessage());
                throw new ConfigException(
                        ConfigException.INVALID,
                        "--log-outputs: cannot write to "
                                + (reason.startsWith(output) ? reason : output + ": " + reason));
            }
        }
    }

    /** Replaces the current setup. */
    public static void apply(LogSettings logging) {
        GRPC_LOG.setLevel(java.util.logging.Level.SEVERE);
        Logger root = reset(logging.level());
        for (String output : logging.outputs()) {
            root.addAppender(appender(root.getLoggerContext(), logging, output));
        }
    }

    /** Removes all appenders and sets the levels. Returns the root logger. */
    public static Logger reset(String level) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(level(level));
        // Of libraries only warnings and errors are useful, and the AWS SDK would log its signed requests.
        for (String library : new String[] {"net.openhft", "io.netty", "io.grpc", "software.amazon"}) {
            context.getLogger(library).setLevel(Level.WARN);
        }
        // Chronicle warns at every start that it cannot pin threads to cores, which Binnacle does not request.
        context.getLogger("net.openhft.affinity").setLevel(Level.ERROR);
        // From JDK 26 on, it warns for each segment that an interrupt could close its channel. That also holds for the
        // channel with which the log itself writes the segment, on every JDK.
        context.getLogger("net.openhft.chronicle.bytes.internal.ChunkedMappedFile")
                .setLevel(Level.ERROR);
        CLEANER_LOG.setLevel(java.util.logging.Level.SEVERE);
        // Netty warns about each connection to a unix socket that it has no TCP options.
        context.getLogger("io.netty.bootstrap").setLevel(Level.ERROR);
        return root;
    }

    private static Level level(String name) {
        return switch (name) {
            case "debug" -> Level.DEBUG;
            case "warn", "warning" -> Level.WARN;
            case "error", "dpanic", "panic", "fatal" -> Level.ERROR;
            default -> Level.INFO;
        };
    }

    private static OutputStreamAppender<ILoggingEvent> appender(
            LoggerContext context, LogSettings logging, String output) {
        OutputStreamAppender<ILoggingEvent> appender = switch (output) {
            case "default", "stderr", "systemd/journal" -> console("System.err");
            case "stdout" -> console("System.out");
            default ->
                logging.rotation()
                        .map(rotation -> rotating(context, rotation, output))
                        .orElseGet(() -> file(output));
        };
        appender.setContext(context);
        appender.setName(output);
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout(context, logging));
        encoder.start();
        appender.setEncoder(encoder);
        appender.addFilter(new RepetitionFilter());
        appender.start();
        return appender;
    }

    private static Layout<ILoggingEvent> layout(LoggerContext context, LogSettings logging) {
        Layout<ILoggingEvent> layout = logging.isJson() ? new JsonLayout() : new ConsoleLayout();
        layout.setContext(context);
        layout.start();
        return layout;
    }

    private static ConsoleAppender<ILoggingEvent> console(String target) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setTarget(target);
        return appender;
    }

    private static FileAppender<ILoggingEvent> file(String path) {
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setFile(path);
        return appender;
    }

    private static FileAppender<ILoggingEvent> rotating(LoggerContext context, LogRotation rotation, String path) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setFile(path);
        FixedWindowRollingPolicy window = new FixedWindowRollingPolicy();
        window.setContext(context);
        window.setParent(appender);
        window.setFileNamePattern(path + ".%i" + (rotation.compresses() ? ".gz" : ""));
        window.setMinIndex(1);
        window.setMaxIndex(rotation.oldFileCountMax());
        window.start();
        SizeBasedTriggeringPolicy<ILoggingEvent> trigger = new SizeBasedTriggeringPolicy<>();
        trigger.setContext(context);
        trigger.setMaxFileSize(new FileSize(rotation.fileSizeBytesMax()));
        trigger.start();
        appender.setRollingPolicy(window);
        appender.setTriggeringPolicy(trigger);
        return appender;
    }
}
