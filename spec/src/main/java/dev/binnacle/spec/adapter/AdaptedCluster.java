package dev.binnacle.spec.adapter;

import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ClusterSettings;
import dev.binnacle.spec.script.DrivenCluster;
import dev.binnacle.spec.script.DrivenMember;
import dev.binnacle.spec.script.Outcomes;
import dev.binnacle.spec.script.ScriptedNetwork.Outgoing;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.trace.ForbiddenStep;
import dev.binnacle.spec.trace.ObservedProperties;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The members behind an adapter. Each step checks Raft's properties. */
final class AdaptedCluster extends DrivenCluster {
    /** @param event the position of the recorded event that sent it */
    private record UnderWay(SentMessage message, int event) {}

    /**
     * @param line for the adapter
     * @param traced the input in the words of a trace; empty if they follow from the answer
     * @param deeds what the request itself means to the judges
     * @param sendingEvent of the message that arrives, or {@link RunEvent#NONE}
     */
    private record Request(String line, String traced, List<Deed> deeds, int sendingEvent) {
        Request(String line, String traced, Deed... deeds) {
            this(line, traced, List.of(deeds), RunEvent.NONE);
        }
    }

    private final class Member implements DrivenMember {
        MemberStep state;
        String newestReadId = "";
        String newestRead = "none";

        Member(int number) {
            state = new MemberStep(0, number, true, RoleName.FOLLOWER, 0, 0, 0, LogTerms.EMPTY, true, 0, List.of());
        }

        @Override
        public int number() {
            return state.member();
        }

        @Override
        public Position position() {
            int appliedIndex = properties.machines().appliedIndexOf(state);
            return new Position(
                    state.role(), state.term(), state.commitIndex(), state.log().lastIndex(), appliedIndex);
        }

        @Override
        public boolean isLeader() {
            return state.isLeader();
        }

        @Override
        public boolean hasUnwritten() {
            return false;
        }

        @Override
        public String valueOf(String subject) {
            LogTerms log = state.log();
            Stream<?> values = switch (subject) {
                case "role" -> Stream.of(Step.wordOf(state.role()));
                case "term" -> Stream.of(state.term());
                case "vote" -> Stream.of(state.vote() == 0 ? "none" : nameOf(state.vote()));
                case "commit" -> Stream.of(state.commitIndex());
                case "voters" -> members.stream().map(member -> nameOf(member.number()));
                case "log" ->
                    IntStream.rangeClosed(log.baseIndex() + 1, log.lastIndex()).mapToObj(log::termAt);
                default -> Stream.of(newestRead);
            };
            return values.map(Object::toString)
                    .reduce((left, right) -> left + " " + right)
                    .orElse("none");
        }
    }

    private final AdaptedRaft adapter;
    private final List<Member> members = new ArrayList<>();
    private final List<MemberStep> steps = new ArrayList<>();
    private final ObservedProperties properties = new ObservedProperties(AdaptedCluster::nameOf);
    private final BitSet answeredReads = new BitSet();
    private String unsupported = "";
    private int lineCount; // of the trace

    AdaptedCluster(AdaptedRaft adapter, ClusterSettings settings, RunRecorder recorder) {
        super(adapter, settings, recorder);
        this.adapter = adapter;
        IntStream.rangeClosed(1, settings.voterCount()).mapToObj(Member::new).forEach(members::add);
        try {
            members.forEach(member -> start(member, "start", ""));
        } catch (InvariantViolation e) {
            throw adapter.failure("has no new cluster of followers: " + e.getMessage());
        }
    }

    private static String nameOf(int number) {
        return "m" + number;
    }

    @Override
    public List<? extends DrivenMember> members() {
        return members;
    }

    @Override
    protected DrivenMember member(int number) {
        return members.get(number - 1);
    }

    @Override
    protected String obstacleOfMembers(Step step) {
        return unsupported.isEmpty() ? "" : "the run has ended with " + unsupported;
    }

    @Override
    protected void perform(Step step, int count) {
        Member member = members.get(step.members().get(0) - 1);
        int number = member.number();
        String id = Integer.toString(count);
        switch (step.verb()) {
            case TIMEOUT -> run(member, new Request("timeout " + number, "tick"));
            case PROPOSE ->
                run(
                        member,
                        new Request("propose " + number + " " + id, "propose 1", new Deed.Propose(Answer.writeOf(id))));
            case CRASH -> start(member, "start", "");
            case INTERRUPT -> {} // it concerns the next step
            case COMPACT -> run(member, new Request("compact " + number, "", new Deed.TakeSnapshot(0)));
            case READ -> {
                member.newestReadId = id;
                member.newestRead = "waiting";
                run(member, new Request("read " + number + " " + id, "read " + id, new Deed.BeginRead(id)));
            }
            default -> throw new IllegalArgumentException(step + " is not a step of an adapter");
        }
    }

    @Override
    protected void deliver(Packet packet) {
        var sent = (UnderWay) packet.message();
        SentMessage message = sent.message();
        run(
                members.get(packet.to() - 1),
                new Request(
                        "deliver " + packet.to() + " " + message.id(),
                        "receive " + message.traced(),
                        List.of(new Deed.Receive(message.term(), message.deed())),
                        sent.event()));
    }

    private void start(Member member, String verb, String argument) {
        var request = new Request(verb + " " + member.number() + argument, "");
        follow(member, request, ask(member, request), true, true);
    }

    /** A step of a running member, which may crash within it. */
    private void run(Member member, Request request) {
        Answer answer = ask(member, request);
        int number = interruptionOf(member.number());
        Optional<SentMessage> last = number == 0 ? Optional.empty() : answer.interrupt(number, member.state);
        follow(member, request, answer, false, last.isEmpty());
        if (last.isPresent()) {
            onInterrupted();
            recorder()
                    .add(
                            RunEvent.Kind.FAULT,
                            member.number(),
                            () -> "crashes right after it has sent that, and loses what it had not synced by then");
            closeLinksTo(member.number());
            start(member, "crash", " " + last.get().id());
        }
    }

    private Answer ask(Member member, Request request) {
        var answer = new Answer(member.state, members.size(), countOf(Verb.READ));
        answer.deeds.addAll(request.deeds());
        adapter.ask(request.line(), answer);
        return answer;
    }

    private void follow(Member member, Request request, Answer answer, boolean isStart, boolean isComplete) {
        int event = recorder().events().size();
        MemberStep step = answer.toStep(lineCount, isStart);
        String input = wordsOf(request.traced(), step);
        if (!answer.failure.isEmpty()) {
            recorder()
                    .add(
                            RunEvent.Kind.CORE_FAILED,
                            step.member(),
                            () -> StepLines.lineOf(input, step),
                            request.sendingEvent());
            throw new InvariantViolation(
                    Outcomes.NO_EXCEPTION, nameOf(step.member()) + " stops with " + AdaptedRaft.quoted(answer.failure));
        }
        if (recorder().isOn()) {
            RunEvent.Kind kind = RunEvent.Kind.CORE;
            for (String line : StepLines.of(input, member.state, step, answer.sent, isComplete)) {
                recorder().add(kind, step.member(), () -> line, request.sendingEvent());
                kind = RunEvent.Kind.CORE_CONTINUED;
                lineCount++;
            }
        }
        network()
                .sendAll(
                        step.member(),
                        answer.sent.stream()
                                .map(message -> new Outgoing(
                                        new UnderWay(message, event), message.to(), message.kind(), message.traced()))
                                .toList());
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.AnswerRead read) {
                answeredReads.set(Integer.parseInt(read.id()));
                member.newestRead =
                        read.id().equals(member.newestReadId) ? Integer.toString(read.index()) : member.newestRead;
            }
        }
        unsupported = unsupported.isEmpty() ? answer.unsupported : unsupported;
        member.state = step;
        steps.add(step);
        properties.check(step);
    }

    private String wordsOf(String input, MemberStep step) {
        if (step.isStart()) {
            return StepLines.startOf(step, members.size());
        }
        return input.isEmpty()
                ? "snapshot-taken " + step.log().baseIndex() + " " + step.log().baseIndex()
                : input;
    }

    @Override
    protected Optional<ForbiddenStep> forbiddenStep() {
        List<ForbiddenStep> found = Stream.of(
                        ForbiddenStep.firstIn(steps, members.size(), AdaptedCluster::nameOf),
                        properties.machines().missingReplay())
                .flatMap(Optional::stream)
                .toList();
        return found.stream()
                .filter(step -> !adapter.accepts(step.rule()))
                .findFirst()
                .or(found.stream()::findFirst);
    }

    @Override
    protected long indexOfWrite(int count) {
        return properties.machines().indexOf(Answer.writeOf(Integer.toString(count)));
    }

    @Override
    protected boolean hasAnswered(int count) {
        return answeredReads.get(count);
    }

    @Override
    protected List<MemberStep> observedSteps() {
        return steps;
    }
}
