package dev.binnacle.spec.trace;

import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.replay.TracePlayer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Translates trace lines to the steps that {@code Trace.tla} replays. Each line becomes a sequence of actions and
 * checks in the order of the core: the input if it changes something, each output, then the resulting state.
 *
 * <p>A wrong translation cannot make an invalid trace valid: TLC then finds no matching action and rejects the line.
 */
public final class TraceTranslator {
    /** Outputs without a counterpart in Raft.tla, which does not model rejected requests. */
    private static final Set<String> IGNORED_OUTPUTS = Set.of("read-failed", "proposals-dropped", "change-dropped");

    private static final String ROLE_CANDIDATE = "CANDIDATE";
    private static final String ROLE_LEADER = "LEADER";

    /** The state of a member after a line. */
    private static final class MemberState {
        final WrittenState written = new WrittenState();
        boolean hasStarted;
        String role = "FOLLOWER";
        long term;
        long vote;
        long commit;
        long last;
        long round;
        long heardRound;
        int readCount; // read rounds without a result
    }

    private final Map<Long, Integer> servers = new LinkedHashMap<>();
    private final Map<Long, MemberState> members = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private final List<Integer> lineOfStep = new ArrayList<>();
    private final TracedReads reads = new TracedReads();
    private long termMax;
    private boolean usesPreVote;
    private int lineIndex;
    private int problemLine = Integer.MAX_VALUE;
    private long problemMember;
    private String problem = ""; // of the first line that disagrees with itself or with earlier ones

    public TraceTranslator(List<TraceLine> lines) {
        lines.forEach(this::addServers);
        for (TraceLine line : lines) {
            write(line);
            lineIndex++;
        }
    }

    private void addServers(TraceLine line) {
        addServer(line.member());
        if (line.isStart()) {
            ids(line.input().get(6)).forEach(this::addServer);
        }
        for (List<String> output : line.outputs()) {
            if (output.get(0).equals("membership")) {
                ids(output.get(2)).forEach(this::addServer);
            }
        }
    }

    private void addServer(long memberId) {
        servers.putIfAbsent(memberId, servers.size() + 1);
    }

    private static List<Long> ids(String words) {
        return words.equals("-")
                ? List.of()
                : Arrays.stream(words.split(",", -1)).map(Long::valueOf).toList();
    }

    private Object[] withServers(long first, String ids) {
        return Stream.concat(Stream.of(first), ids(ids).stream().map(this::serverOf))
                .toArray();
    }

    public List<String> steps() {
        return steps;
    }

    /** The index of the line that the step with this index belongs to. */
    public int lineOf(int step) {
        return lineOfStep.get(step);
    }

    public int serverCount() {
        return servers.size();
    }

    /** At least 1. */
    public long termMax() {
        return Math.max(1, termMax);
    }

    public boolean usesPreVote() {
        return usesPreVote;
    }

    /**
     * Plays the steps with the model of the proof, up to the first that it cannot take.
     *
     * @param names of the members, by the ids of their servers
     */
    Optional<ForbiddenStep> play(LongFunction<String> names) {
        List<Long> ids = List.copyOf(servers.keySet());
        return TracePlayer.play(steps, ids.size(), server -> names.apply(ids.get(server)))
                .map(refusal -> new ForbiddenStep(lineOf(refusal.position()), refusal.reason()))
                .filter(step -> step.line() <= problemLine)
                .or(() -> problem.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new ForbiddenStep(problemLine, names.apply(problemMember) + " " + problem)));
    }

    // ---- lines

    private void step(TraceLine line, String action, Object... arguments) {
        add(text(line, action, arguments));
    }

    private void add(String step) {
        steps.add(step);
        lineOfStep.add(lineIndex);
    }

    private String text(TraceLine line, String action, Object... arguments) {
        StringBuilder text = new StringBuilder(action).append(' ').append(serverOf(line.member()));
        for (Object argument : arguments) {
            text.append(' ').append(line.number(argument.toString()));
        }
        return text.toString();
    }

    /** Returns 0 for no member, and for a member that is not in the trace. */
    private int serverOf(long memberId) {
        return servers.getOrDefault(memberId, 0);
    }

    private int serverOf(String memberId) {
        return serverOf(Long.parseLong(memberId));
    }

    private void write(TraceLine line) {
        MemberState member = members.computeIfAbsent(line.member(), id -> new MemberState());
        if (!member.hasStarted && !line.isStart()) {
            step(line, "never-started"); // not the name of any action, so the line is rejected
        }
        List<String> state = line.state();
        if (line.isStart()) {
            start(line, member);
        } else {
            List<List<String>> outputs = line.outputs().stream()
                    .filter(output -> !IGNORED_OUTPUTS.contains(output.get(0)))
                    .toList();
            int before = outputsBefore(line, outputs, member);
            outputs.subList(0, before).forEach(output -> output(line, member, output));
            input(line, member);
            outputs.subList(before, outputs.size()).forEach(output -> output(line, member, output));
            maybeCommit(line, member, commitOf(line));
        }
        member.role = state.get(0);
        member.term = Long.parseLong(state.get(1));
        member.vote = Long.parseLong(state.get(2));
        member.commit = Long.parseLong(state.get(3));
        member.last = Long.parseLong(state.get(4));
        termMax = Math.max(termMax, member.term);
        List<Object> fields = new ArrayList<>(
                List.of(roleNumber(member.role), member.term, serverOf(member.vote), member.commit, member.last));
        LogTerms before = member.written.log();
        note(line, member.written.follow(line));
        LogTerms log = member.written.log();
        if (problem.isEmpty()) {
            (log.equals(before) ? List.of(log.lastIndex()) : log.edges())
                    .forEach(index -> fields.addAll(List.of(index, log.termAt(index))));
        }
        step(line, "state", fields.toArray());
    }

    private void note(TraceLine line, String found) {
        if (problem.isEmpty() && !found.isEmpty()) {
            problem = found;
            problemLine = lineIndex;
            problemMember = line.member();
        }
    }

    private static int roleNumber(String role) {
        return switch (role) {
            case "FOLLOWER", "LEARNER" -> 1;
            case "PRE_CANDIDATE" -> 2;
            case ROLE_CANDIDATE -> 3;
            case ROLE_LEADER -> 4;
            default -> 0; // not a role of Raft.tla
        };
    }

    private void start(TraceLine line, MemberState member) {
        List<String> words = line.input();
        long term = Long.parseLong(words.get(1));
        int vote = serverOf(words.get(2));
        long baseIndex = Long.parseLong(words.get(3));
        var entries = TermRuns.of(words.get(5));
        long last = baseIndex + entries.count();
        long lastTerm = entries.count() == 0 ? Long.parseLong(words.get(4)) : entries.lastTerm();
        long commit = Long.parseLong(line.state().get(3));
        if (member.hasStarted) {
            step(line, "survive", term, vote, last, lastTerm);
            step(line, "crash", commit);
            step(line, "recover-commit", commit);
            step(line, "recover-config", withServers(Long.parseLong(words.get(9)), words.get(10)));
        } else {
            step(line, "begin", ids(words.get(6)).stream().map(this::serverOf).toArray());
            if (last > 0) {
                step(line, "found", last);
            }
        }
        member.hasStarted = true;
        member.round = 0;
        member.heardRound = 0;
        member.readCount = 0;
    }

    /**
     * Returns how many of the first outputs happen before the member handles the message. A member that has just
     * started first applies the entries it knew to be committed. Changes of role also come first, because a leader's
     * request is handled by a follower. A vote reply is different: it is handled in the old role, unless its term is
     * new.
     */
    private static int outputsBefore(TraceLine line, List<List<String>> outputs, MemberState member) {
        if (!line.isReceipt()) {
            return 0;
        }
        boolean isHeardInNewRole = !line.message().get(0).equals("vote-reply")
                || outputs.stream().anyMatch(output -> isFollowing(output, member.term));
        int count = 0;
        while (count < outputs.size()
                && (isRole(outputs.get(count)) ? isHeardInNewRole : isOfOldCommit(outputs.get(count), member.commit))) {
            count++;
        }
        return count;
    }

    private static boolean isOfOldCommit(List<String> output, long knownCommit) {
        return switch (output.get(0)) {
            case "apply" -> lastOf(output) <= knownCommit;
            case "membership" -> Long.parseLong(output.get(1)) <= knownCommit;
            default -> false;
        };
    }

    private static long lastOf(List<String> apply) {
        return Long.parseLong(apply.get(1)) + TermRuns.of(apply.get(2)).count() - 1;
    }

    private static boolean isFollowing(List<String> output, long knownTerm) {
        return isRole(output) && !output.get(1).contains("CANDIDATE") && Long.parseLong(output.get(2)) > knownTerm;
    }

    private static long termOf(List<String> message) {
        return Long.parseLong(message.get(1));
    }

    private static boolean isRole(List<String> output) {
        return output.get(0).equals("role");
    }

    // ---- inputs

    private void input(TraceLine line, MemberState member) {
        switch (line.kind()) {
            case "receive" -> receive(line, member, line.message());
            case "propose" -> maybePropose(line, member, "put");
            case "propose-change" -> maybePropose(line, member, "put-change");
            case "read" ->
                step(
                        line,
                        "request-read",
                        reads.startOfClient(line.member(), line.input().get(1)));
            case "persisted" -> step(line, "persisted", line.input().get(1));
            case "restored" -> step(line, "restored", line.input().get(1));
            case "restore-failed" -> step(line, "restore-failed");
            default -> {}
        }
    }

    private void maybePropose(TraceLine line, MemberState member, String action) {
        long last = Long.parseLong(line.state().get(4));
        if (member.role.equals(ROLE_LEADER) && last > member.last) {
            step(line, action, last - member.last);
        }
    }

    private void receive(TraceLine line, MemberState member, List<String> message) {
        boolean isOfOwnTerm = termOf(message) == member.term;
        switch (message.get(0)) {
            case "forwarded-proposals" -> maybePropose(line, member, "put");
            case "forwarded-change" -> maybePropose(line, member, "put-change");
            case "append-request" -> {
                if (isOfOwnTerm) {
                    append(line, message);
                }
            }
            case "snapshot-chunk" -> {
                if (isOfOwnTerm) {
                    step(line, "covered-by-snapshot", serverOf(message.get(2)), message.get(4), message.get(5));
                }
            }
            case "vote-reply" -> {
                long commit = Long.parseLong(line.state().get(3));
                if (commit > member.commit && !member.role.equals(ROLE_LEADER)) {
                    step(line, "learn-commit", commit);
                    member.commit = commit;
                }
            }
            case "vote-request" -> maybeGrant(line, member, message);
            case "acknowledged-reminder" -> {
                if (isOfOwnTerm) {
                    step(line, "received-notice", message.get(4));
                }
            }
            default -> {}
        }
    }

    private void append(TraceLine line, List<String> message) {
        var entries = TermRuns.of(message.get(6));
        step(
                line,
                "append",
                serverOf(message.get(2)),
                message.get(4),
                message.get(5),
                entries.count(),
                entries.lastTerm(),
                message.get(7));
    }

    private void maybeGrant(TraceLine line, MemberState member, List<String> message) {
        long vote = Long.parseLong(line.state().get(2));
        boolean isPreVote = Boolean.parseBoolean(message.get(6));
        boolean isNew = member.vote != vote
                || member.term != Long.parseLong(line.state().get(1));
        if (!isPreVote && isNew && vote == Long.parseLong(message.get(2))) {
            step(line, "grant-vote", serverOf(vote), message.get(4), message.get(5));
        }
    }

    // ---- outputs

    private void output(TraceLine line, MemberState member, List<String> output) {
        switch (output.get(0)) {
            case "role" -> role(line, member, output);
            case "persist" -> persist(line, output);
            case "send" -> send(line, member, output.subList(1, output.size()));
            case "apply" -> {
                var entries = TermRuns.of(output.get(2));
                long last = lastOf(output);
                // A membership change takes effect here, and entries committed with it are not committed earlier.
                boolean changes =
                        line.outputs().stream().anyMatch(each -> each.get(0).equals("membership"));
                maybeCommit(line, member, changes ? last : commitOf(line));
                step(line, "apply", last, entries.lastTerm());
            }
            case "serve-read" -> {
                if (member.role.equals(ROLE_LEADER)) {
                    finishRead(line, member, output.get(2));
                } else if (reads.isAnsweredBy(line, output.get(1), output.get(2))) {
                    stepOnce(line, "served-read", output.get(2));
                } else {
                    step(line, "read-without-reply"); // not the name of any action
                }
                step(line, "answer-read", reads.ofClient(line.member(), output.get(1)), output.get(2));
            }
            case "restore" -> step(line, "restore", output.get(1), output.get(2));
            case "log-lost" -> step(line, "log-lost"); // not the name of any action: disks keep what they confirmed
            case "membership" -> {
                String action = line.kind().equals("restored") ? "recover-config" : "change";
                step(line, action, withServers(Long.parseLong(output.get(1)), output.get(2)));
            }
            default -> {}
        }
    }

    /** Several reads of one round get their results together. */
    private void stepOnce(TraceLine line, String action, Object... arguments) {
        String text = text(line, action, arguments);
        if (stepsOfLine().noneMatch(text::equals)) {
            add(text);
        }
    }

    private Stream<String> stepsOfLine() {
        int first = steps.size();
        while (first > 0 && lineOfStep.get(first - 1) == lineIndex) {
            first--;
        }
        return steps.subList(first, steps.size()).stream();
    }

    /**
     * A sole voter sends no requests, so that only the result is in the trace. The same happens if the member became
     * the sole voter in this line while reads were waiting.
     */
    private void finishRead(TraceLine line, MemberState member, String index) {
        String answer = text(line, "finish-read", index);
        boolean isAnswered = stepsOfLine().anyMatch(answer::equals);
        if (!isAnswered && member.readCount == 0) {
            maybeCommit(line, member, Math.min(Long.parseLong(index), commitOf(line)));
            step(line, "start-read");
            member.round++;
            member.readCount++;
        }
        int before = steps.size();
        stepOnce(line, "finish-read", index);
        member.readCount -= steps.size() - before;
    }

    private void role(TraceLine line, MemberState member, List<String> output) {
        long term = Long.parseLong(output.get(2));
        switch (output.get(1)) {
            case "PRE_CANDIDATE" -> {
                usesPreVote = true;
                step(line, "pre-candidate");
            }
            case ROLE_CANDIDATE -> {
                step(line, "candidate");
                member.vote = line.member();
            }
            case ROLE_LEADER -> {
                step(line, "leader");
                member.last++;
            }
            default -> {
                if (term > member.term) {
                    step(line, "update-term", term);
                    member.vote = 0;
                } else if (!output.get(1).equals(member.role) || output.get(3).equals("0")) {
                    step(line, "step-down"); // otherwise the member only learned the leader of its term
                }
            }
        }
        if (term > member.term || output.get(1).equals(ROLE_LEADER)) {
            member.round = 0;
            member.heardRound = 0;
            member.readCount = 0;
        }
        member.term = term;
        member.role = output.get(1);
        termMax = Math.max(termMax, term);
    }

    private void persist(TraceLine line, List<String> output) {
        boolean hasHardState = !output.get(2).equals("-");
        var entries = TermRuns.of(output.get(5));
        long last = entries.count() == 0 ? 0 : Long.parseLong(output.get(4)) + entries.count() - 1;
        step(
                line,
                "request-write",
                output.get(1),
                hasHardState ? output.get(2) : -1,
                hasHardState ? serverOf(output.get(3)) : 0,
                last,
                entries.lastTerm(),
                output.get(4));
    }

    private void send(TraceLine line, MemberState member, List<String> message) {
        if (termOf(message) != member.term && TraceGrammar.needsOwnTerm(message)) {
            note(line, "sends a message of term " + termOf(message) + ". A message has the term of its sender.");
        }
        switch (message.get(0)) {
            case "vote-request" -> {
                int isPreVote = Boolean.parseBoolean(message.get(6)) ? 1 : 0;
                stepOnce(line, "sent-vote-request", isPreVote, message.get(1), message.get(4), message.get(5));
            }
            case "vote-reply" -> sendVote(line, message);
            case "append-request" -> sendAppend(line, member, message);
            case "append-reply" -> {
                long round = Long.parseLong(message.get(8));
                if (round > member.heardRound) {
                    step(line, "receive-round", round);
                    member.heardRound = round;
                }
                if (Boolean.parseBoolean(message.get(4))) {
                    step(line, "sent-ack", message.get(5));
                }
            }
            case "acknowledged-reminder" -> step(line, "sent-notice", serverOf(message.get(3)), message.get(4));
            case "timeout-now" -> step(line, "timeout-now", serverOf(message.get(3)));
            case "snapshot-chunk" -> step(line, "sent-snapshot", message.get(4), message.get(5));
            case "read-index-reply" -> {
                if (Long.parseLong(message.get(5)) >= 0) {
                    sendReadIndex(line, member, message);
                }
            }
            case "read-index-request" -> {
                if (reads.ofFollower(line.member(), message.get(4)) == TracedReads.UNKNOWN) {
                    step(line, "ask-read", reads.startOfFollower(line.member(), message.get(4)));
                }
            }
            default -> {}
        }
    }

    /** A reply in the line that receives a request had no round. */
    private void sendReadIndex(TraceLine line, MemberState member, List<String> reply) {
        int request = reads.ofFollower(Long.parseLong(reply.get(3)), reply.get(4));
        if (line.isReceipt()
                && line.message().get(0).equals("read-index-request")
                && line.message().get(4).equals(reply.get(4))) {
            step(line, "finish-asked-read", request, reply.get(5), serverOf(reply.get(3)));
        } else {
            finishRead(line, member, reply.get(5));
            step(line, "answer-read", request, reply.get(5));
        }
    }

    private void sendVote(TraceLine line, List<String> message) {
        boolean isGranted = Boolean.parseBoolean(message.get(4));
        boolean isPreVote = Boolean.parseBoolean(message.get(5));
        if (isGranted
                && isPreVote
                && !(line.isReceipt() && line.message().get(0).equals("vote-request"))) {
            step(line, "pre-vote-without-request"); // not the name of any action
        } else if (isGranted && isPreVote) {
            List<String> request = line.message();
            step(line, "grant-pre-vote", serverOf(message.get(3)), request.get(4), request.get(5), message.get(1));
        } else if (isGranted) {
            step(line, "sent-vote", serverOf(message.get(3)));
        }
        if (!message.get(6).equals("0")) {
            stepOnce(line, "sent-commit", message.get(6), message.get(7));
        }
    }

    private void sendAppend(TraceLine line, MemberState member, List<String> message) {
        long commit = Long.parseLong(message.get(7));
        if (commit > member.commit) {
            step(line, "commit", commit);
            member.commit = commit;
        }
        long round = Long.parseLong(message.get(8));
        if (round > member.round) {
            if (member.readCount > 0) {
                step(line, "wait-read"); // a membership change makes the leader send a new round
            }
            step(line, "start-read");
            member.round = round;
            member.readCount++;
        }
        var entries = TermRuns.of(message.get(6));
        stepOnce(
                line,
                "sent-append",
                message.get(4),
                message.get(5),
                entries.count(),
                entries.lastTerm(),
                commit,
                round);
    }

    private static long commitOf(TraceLine line) {
        return Long.parseLong(line.state().get(3));
    }

    private void maybeCommit(TraceLine line, MemberState member, long commit) {
        if (member.role.equals(ROLE_LEADER) && commit > member.commit) {
            step(line, "commit", commit);
            member.commit = commit;
        }
    }
}
