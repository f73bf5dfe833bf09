package dev.binnacle.simulation.machine;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunRecorder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a run, for people. It always knows the names of members and clients, and the actions that were
 * skipped. It records the events only if it is asked to, because that takes time.
 */
public final class Timeline {
    /** In place of the number of a member: the event concerns the whole cluster. */
    public static final int CLUSTER = RunEvent.CLUSTER;

    private static final Pattern SERVER_ID =
            Pattern.compile("(?:\\bmember |\\bm)?(?:(-?\\d{12,20})|\\b([0-9a-f]{12,16}))\\b");

    private final RunRecorder recorder;
    private final Map<Long, Integer> machineNumbers = new LinkedHashMap<>();
    private final List<Skip> skipped = new ArrayList<>();
    private int runningMember = CLUSTER;
    private int clientCount;
    private @Nullable Object announcedRequest;

    public enum Kind {
        FAULT,
        /** The page shows it as a remark, beside the calls that it causes. */
        ACTION
    }

    /** Something that the scenario has, and that did not take place. */
    public record Skip(Skip.Cause cause, String sentence) {
        public enum Cause {
            /** The member was down or refused, so the action failed as it would in a real cluster. */
            FAILED,
            /** The simulation has left the action out. */
            LEFT_OUT,
            /** The simulation has left the ending out. */
            NO_ENDING
        }
    }

    public Timeline(boolean isRecorded) {
        this.recorder = new RunRecorder(isRecorded);
    }

    public RunRecorder recorder() {
        return recorder;
    }

    /** The code of this member runs next. */
    void enter(long atMs, int member) {
        recorder.setTime(atMs);
        runningMember = member;
    }

    /** A line that the running member has logged. */
    public void addLogLine(String text) {
        recorder.add(RunEvent.Kind.LOG, runningMember, () -> withNames(text));
    }

    public void add(long atMs, int member, Kind kind, Supplier<String> text) {
        recorder.setTime(atMs);
        recorder.add(kind == Kind.FAULT ? RunEvent.Kind.FAULT : RunEvent.Kind.LOG, member, text);
    }

    /** The process of a member ends. */
    void addEnd(long atMs, int member, String text) {
        recorder.setTime(atMs);
        recorder.add(RunEvent.Kind.END, member, () -> withNames(text));
    }

    /** The simulation leaves an action of the scenario out. */
    public void skip(ScenarioAction action, String reason) {
        skip(Skip.Cause.LEFT_OUT, action.line(), reason);
    }

    /** @param words of the scenario's file */
    public void skip(Skip.Cause cause, String words, String reason) {
        String sentence = "skipped '" + words + "', because " + reason;
        skipped.add(new Skip(cause, sentence));
        recorder.add(RunEvent.Kind.LOG, CLUSTER, () -> sentence);
    }

    public List<Skip> skipped() {
        return List.copyOf(skipped);
    }

    // ---- members

    void nameServer(long serverId, int machineNumber) {
        machineNumbers.put(serverId, machineNumber);
    }

    /** The number of the machine that has run any server of this member; 0 if none has. */
    public int numberOf(long serverId) {
        return machineNumbers.getOrDefault(ServerIds.find(serverId, machineNumbers.keySet()), 0);
    }

    /** Replaces the decimal and hexadecimal ids of members, which nobody can tell apart, by m1, m2 and so on. */
    public String withNames(String text) {
        return SERVER_ID.matcher(text).replaceAll(id -> {
            int number = numberOf(
                    (id.group(1) == null ? new BigInteger(id.group(2), 16) : new BigInteger(id.group(1))).longValue());
            return number == 0 ? id.group() : "m" + number;
        });
    }

    // ---- clients; each makes one call

    /** Returns the number of the client of the next call, and makes the page show its request in these words. */
    public int announceCall(Object request) {
        announcedRequest = request;
        return ++clientCount;
    }

    /** The announced call is not made if its member accepts none. */
    public void withdrawCall() {
        announcedRequest = null;
    }

    <Q, R> ClientCall<Q> call(
            Machine machine,
            String method,
            ClientCall.Listener<R> listener,
            Function<ClientCall.Listener<R>, ClientCall<Q>> open) {
        Object request = announcedRequest;
        int client = request == null ? ++clientCount : clientCount;
        announcedRequest = null;
        return recorder.isOn()
                ? new RecordedCall(machine, client, method, request).open(listener, open)
                : open.apply(listener);
    }
}
