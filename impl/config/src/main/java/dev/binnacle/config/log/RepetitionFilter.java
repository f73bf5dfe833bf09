package dev.binnacle.config.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** As etcd's log: of lines with the same message it keeps the first 100 of each second, and then each hundredth. */
final class RepetitionFilter extends Filter<ILoggingEvent> {
    private static final int KEPT_PER_SECOND = 100;
    private static final int KEPT_INTERVAL = 100;
    private static final int MESSAGES_MAX = 1_000;

    private final Map<String, SecondCount> counts = new ConcurrentHashMap<>();

    /** How often a message was logged in a second. */
    private record SecondCount(long second, int count) {}

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (counts.size() > MESSAGES_MAX) {
            counts.clear();
        }
        long second = event.getTimeStamp() / 1_000;
        int count = counts.merge(
                        event.getMessage(),
                        new SecondCount(second, 1),
                        (before, now) -> before.second == second ? new SecondCount(second, before.count + 1) : now)
                .count;
        boolean isKept = count <= KEPT_PER_SECOND || (count - KEPT_PER_SECOND) % KEPT_INTERVAL == 0;
        return isKept ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
}
