package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs conditions that last: one line when a condition begins, a reminder each minute, and one line when it ends. A
 * condition that comes and goes begins at most every ten seconds in the log. Owned by one thread.
 */
public final class ConditionLog {
    private static final long REPETITION_NS = Duration.ofSeconds(10).toNanos();

    private record Logged(long atNs, boolean hasEnded) {}

    private final Logger log;
    private final Level level;
    private final LongSupplier clockNs;
    private final long reminderNs;
    private final Map<String, Logged> logged = new HashMap<>();

    /** @param level of the lines that begin a condition; its end is always logged as information */
    public ConditionLog(Logger log, Level level, LongSupplier clockNs) {
        this(log, level, clockNs, Duration.ofMinutes(1));
    }

    /** For conditions that last days, and need fewer reminders. */
    public ConditionLog(Logger log, Level level, LongSupplier clockNs, Duration reminder) {
        this.reminderNs = reminder.toNanos();
        this.log = log;
        this.level = level;
        this.clockNs = clockNs;
    }

    /**
     * @param key names the condition
     * @param line has the cause and the remedy
     */
    public void update(String key, boolean holds, Supplier<String> line, String lastLine) {
        if (holds) {
            begin(key, line);
        } else {
            end(key, lastLine);
        }
    }

    /** The condition begins, or still holds. */
    public void begin(String key, Supplier<String> line) {
        long nowNs = clockNs.getAsLong();
        Logged last = logged.get(key);
        if (last == null || nowNs - last.atNs >= (last.hasEnded ? REPETITION_NS : reminderNs)) {
            // Keys may name members, which come and go.
            logged.values().removeIf(old -> old.hasEnded && nowNs - old.atNs >= REPETITION_NS);
            logged.put(key, new Logged(nowNs, false));
            log.atLevel(level).log("{}", line.get());
        }
    }

    /** Logs {@code lastLine} only if the beginning is in the log. */
    public void end(String key, String lastLine) {
        Logged last = logged.get(key);
        if (last != null && !last.hasEnded) {
            logged.put(key, new Logged(last.atNs, true));
            log.info("{}", lastLine);
        }
    }
}
