package dev.binnacle.spec.page;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.trace.TracedConsensus;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.spec.page.RunEvent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects the events of a run for its page. It records nothing unless it is on, because that takes time. */
public final class RunRecorder {
    private static final int EVENT_COUNT_MAX = 1_000_000;

    private final boolean isOn;
    private final List<RunEvent> events = new ArrayList<>();
    private final IdentityHashMap<Message, Integer> senders = new IdentityHashMap<>();
    private long nowMs = RunEvent.NONE;
    private int newestLine;
    private int sender = RunEvent.NONE;
    private int firstOfStep = Integer.MAX_VALUE;

    public RunRecorder(boolean isOn) {
        this.isOn = isOn;
    }

    public boolean isOn() {
        return isOn;
    }

    public void setTime(long atMs) {
        nowMs = atMs;
    }

    /** From here to the next call, consecutive lines of a member are one step of the page. */
    public void beginStep() {
        firstOfStep = events.size();
    }

    /**
     * Starts a second core that writes the trace, so that recording cannot change the run.
     *
     * @return must get each input before the member's own core does
     */
    public Consumer<Input> startCore(int member, RaftConfig config, LogContents log, long appliedIndex) {
        if (!isOn) {
            return input -> {};
        }
        sender = RunEvent.NONE;
        Consensus core = TracedConsensus.start(
                config, log.hardState(), log.base(), log.entries(), appliedIndex, line -> addLine(member, line));
        return input -> {
            sender = input instanceof Input.Received received
                    ? senders.getOrDefault(received.message(), RunEvent.NONE)
                    : RunEvent.NONE;
            try {
                core.step(input, output -> {});
            } catch (RuntimeException | AssertionError e) {
                // The member's own core throws the same next, and that ends the run.
                add(
                        Kind.CORE_FAILED,
                        member,
                        () -> TracedConsensus.lineWithoutOutputs(config.memberId(), input, core.status()),
                        sender);
            }
        };
    }

    private void addLine(int member, String line) {
        newestLine = events.size();
        boolean continues =
                newestLine > firstOfStep && events.get(newestLine - 1).member() == member;
        add(continues ? Kind.CORE_CONTINUED : Kind.CORE, member, () -> line, sender);
    }

    /** The newest line has sent this message. Equal messages are told apart by their identity. */
    public void onSent(Message message) {
        if (isOn && events.size() < EVENT_COUNT_MAX) {
            senders.put(message, newestLine);
        }
    }

    public void add(Kind kind, int member, Supplier<String> text) {
        add(kind, member, text, RunEvent.NONE);
    }

    public void add(Kind kind, int member, Supplier<String> text, int link) {
        if (isOn && events.size() < EVENT_COUNT_MAX) {
            events.add(new RunEvent(kind, nowMs, member, text.get(), link));
        } else if (events.size() == EVENT_COUNT_MAX) {
            events.add(new RunEvent(
                    Kind.FAULT,
                    nowMs,
                    RunEvent.CLUSTER,
                    "The run goes on, but its record ends after " + EVENT_COUNT_MAX + " events",
                    RunEvent.NONE));
        }
    }

    public List<RunEvent> events() {
        return Collections.unmodifiableList(events);
    }

    public List<String> trace() {
        return events.stream().filter(RunEvent::isTraced).map(RunEvent::text).toList();
    }
}
