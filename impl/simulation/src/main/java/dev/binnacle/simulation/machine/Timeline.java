package dev.binnacle.simulation.machine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** What happened in a run, for people. It records nothing unless it is asked to, because that takes time. */
public final class Timeline {
    /** In place of the number of a member: the event concerns the whole cluster. */
    public static final int CLUSTER = 0;

    /** Earlier events are dropped. */
    private static final int EVENT_COUNT_MAX = 200_000;

    private final boolean isRecorded;
    private final Deque<Event> events = new ArrayDeque<>();
    private long nowMs;
    private int runningMember = CLUSTER;

    public enum Kind {
        FAULT,
        ACTION,
        MESSAGE,
        LOG
    }

    public record Event(long atMs, int member, Kind kind, String text) {}

    public Timeline(boolean isRecorded) {
        this.isRecorded = isRecorded;
    }

    public boolean isRecorded() {
        return isRecorded;
    }

    /** The code of this member runs next. */
    void enter(long atMs, int member) {
        nowMs = atMs;
        runningMember = member;
    }

    /** A line that the running member has logged. */
    public void addLogLine(String text) {
        add(nowMs, runningMember, Kind.LOG, () -> text);
    }

    public void add(long atMs, int member, Kind kind, Supplier<String> text) {
        if (isRecorded) {
            events.add(new Event(atMs, member, kind, text.get()));
            if (events.size() > EVENT_COUNT_MAX) {
                events.remove();
            }
        }
    }

    public List<Event> events() {
        return List.copyOf(events);
    }
}
