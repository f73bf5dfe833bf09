package dev.binnacle.spec.page;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.spec.trace.TraceLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The page of traces from files. Small ids are the numbers of their members; others are numbered as they appear. */
public final class TracePage {
    private static final int SMALL_ID_MAX = 99;

    private final List<TraceLine> lines;
    private final Map<Long, Integer> numbers = new LinkedHashMap<>();
    private final boolean hasSmallIds;

    public TracePage(List<TraceLine> lines) {
        this.lines = lines;
        this.hasSmallIds = lines.stream().allMatch(line -> isSmall(line.member()));
        lines.forEach(line -> numberOf(line.member()));
    }

    private static boolean isSmall(long id) {
        return id > 0 && id <= SMALL_ID_MAX;
    }

    public int numberOf(long serverId) {
        int next = numbers.size() + 1 + (hasSmallIds ? SMALL_ID_MAX : 0);
        return hasSmallIds && isSmall(serverId)
                ? (int) serverId
                : numbers.computeIfAbsent(ServerIds.find(serverId, numbers.keySet()), any -> next);
    }

    /** The position of a line among the events of the page. */
    public static int eventOf(int line) {
        return 2 * line;
    }

    /** Each step has its line as a remark. */
    public String html(RunVerdict verdict) {
        List<RunEvent> events = new ArrayList<>();
        for (TraceLine line : lines) {
            events.add(new RunEvent(
                    RunEvent.Kind.CORE, RunEvent.NONE, numberOf(line.member()), line.toString(), RunEvent.NONE));
            events.add(new RunEvent(
                    RunEvent.Kind.LOG, RunEvent.NONE, RunEvent.CLUSTER, line.source() + ": " + line, RunEvent.NONE));
        }
        return new RunPage(events, this::numberOf, verdict, "").html();
    }
}
