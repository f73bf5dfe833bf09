package dev.binnacle.spec.trace;

import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** The lines of a trace as the steps of any Raft. The first voters get the numbers from 1, and other members follow. */
public final class ObservedTrace {
    private static final int ENTRY_COUNT_MAX = 100_000;
    private static final int VOTER_COUNT_MAX = 15;

    private final List<Long> ids = new ArrayList<>();
    private final Set<String> voters;
    private final LongFunction<String> names;
    private final Map<Long, WrittenState> written = new HashMap<>();
    private final List<MemberStep> steps = new ArrayList<>();
    private Optional<ForbiddenStep> inconsistent = Optional.empty();

    /**
     * @param names of the members, by the ids of their servers
     * @throws IllegalArgumentException if the trace exceeds a limit
     */
    public ObservedTrace(List<TraceLine> lines, LongFunction<String> names) {
        this.names = names;
        this.voters = lines.stream()
                .filter(TraceLine::isStart)
                .findFirst()
                .map(line -> setOf(line.input().get(6)))
                .orElse(Set.of());
        voters.forEach(this::numberOf);
        lines.forEach(this::add);
    }

    private static Set<String> setOf(String members) {
        return members.equals("-") ? Set.of() : new TreeSet<>(List.of(members.split(",", -1)));
    }

    private int numberOf(String member) {
        Long id = Long.valueOf(member);
        if (id != 0 && !ids.contains(id)) {
            ids.add(id);
        }
        return ids.indexOf(id) + 1;
    }

    public String nameOf(int number) {
        return names.apply(ids.get(number - 1));
    }

    public List<MemberStep> steps() {
        return steps;
    }

    /** The first step that Raft's rules do not allow. */
    public Optional<ForbiddenStep> forbiddenStep() {
        int end = inconsistent.map(ForbiddenStep::line).orElse(steps.size());
        return end == 0
                ? inconsistent
                : ForbiddenStep.firstIn(steps.subList(0, end), voters.size(), this::nameOf)
                        .or(() -> inconsistent);
    }

    private void add(TraceLine line) {
        WrittenState disk = written.computeIfAbsent(line.member(), any -> new WrittenState());
        String problem = disk.follow(line);
        if (disk.log().lastIndex() > ENTRY_COUNT_MAX || voters.size() > VOTER_COUNT_MAX) {
            throw new IllegalArgumentException(line.source() + ": the trace of another Raft may have at most "
                    + ENTRY_COUNT_MAX + " entries and " + VOTER_COUNT_MAX + " voters");
        }
        if (!problem.isEmpty() && inconsistent.isEmpty()) {
            inconsistent = Optional.of(new ForbiddenStep(steps.size(), names.apply(line.member()) + " " + problem));
        }
        List<String> state = line.state();
        steps.add(new MemberStep(
                steps.size(),
                numberOf(Long.toString(line.member())),
                line.isStart(),
                RoleName.valueOf(state.get(0)),
                line.number(state.get(1)),
                numberOf(state.get(2)),
                line.number(state.get(3)),
                disk.log(),
                disk.hasConfirmedVoteOf(line),
                disk.confirmedIndex(),
                deedsOf(line, disk.log())));
    }

    private List<Deed> deedsOf(TraceLine line, LogTerms log) {
        List<Deed> deeds = new ArrayList<>();
        inputOf(line).ifPresent(deeds::add);
        boolean changesVoters = line.kind().equals("propose-change")
                || (line.isStart() && !setOf(line.input().get(6)).equals(voters));
        for (List<String> output : line.outputs()) {
            switch (output.get(0)) {
                case "send" -> deeds.add(deedOf(line, output.subList(1, output.size())));
                case "serve-read" ->
                    deeds.add(new Deed.AnswerRead(line.member() + " " + output.get(1), line.number(output.get(2))));
                case "membership" -> changesVoters |= !setOf(output.get(2)).equals(voters);
                case "log-lost" -> deeds.add(new Deed.Use("disks that lose entries"));
                case "apply" -> {
                    int first = line.number(output.get(1));
                    LogTerms entries = line.extended(LogTerms.after(first - 1, 0), output.get(2));
                    IntStream.rangeClosed(first, Math.min(entries.lastIndex(), log.lastIndex()))
                            .forEach(index ->
                                    deeds.add(new Deed.Apply(index, "a write of term " + entries.termAt(index))));
                }
                default -> {}
            }
        }
        if (changesVoters) {
            deeds.add(new Deed.Use("changes of the membership"));
        }
        return deeds;
    }

    private Optional<Deed> inputOf(TraceLine line) {
        List<String> words = line.input();
        return switch (line.kind()) {
            case "read" -> Optional.of(new Deed.BeginRead(line.member() + " " + words.get(1)));
            case "start" -> Optional.of(new Deed.Resume(line.number(words.get(9))));
            case "restored" -> Optional.of(new Deed.Resume(line.number(words.get(1))));
            case "snapshot-taken" -> Optional.of(new Deed.TakeSnapshot(line.number(words.get(2))));
            case "receive" ->
                Optional.of(line.message())
                        .filter(message ->
                                List.of("append-request", "snapshot-chunk").contains(message.get(0)))
                        .map(message -> new Deed.Receive(line.number(message.get(1)), deedOf(line, message)));
            default -> Optional.empty();
        };
    }

    private Deed deedOf(TraceLine line, List<String> message) {
        IntUnaryOperator number = position -> line.number(message.get(position));
        IntPredicate isSet = position -> Boolean.parseBoolean(message.get(position));
        int term = number.applyAsInt(1);
        Deed other = new Deed.SendOther();
        return switch (message.get(0)) {
            case "vote-request" ->
                isSet.test(6) ? other : new Deed.RequestVote(term, number.applyAsInt(4), number.applyAsInt(5));
            case "vote-reply" ->
                isSet.test(4) && !isSet.test(5) ? new Deed.GrantVote(term, numberOf(message.get(3))) : other;
            case "append-request" ->
                new Deed.SendEntries(
                        term, line.entries(message.get(4), message.get(5), message.get(6)), number.applyAsInt(7));
            case "append-reply" -> isSet.test(4) ? new Deed.Acknowledge(term, number.applyAsInt(5)) : other;
            case "snapshot-chunk" -> new Deed.SendSnapshot(number.applyAsInt(4), number.applyAsInt(5));
            case "snapshot-reply" -> isSet.test(6) ? new Deed.Acknowledge(term, number.applyAsInt(4)) : other;
            default -> other;
        };
    }
}
