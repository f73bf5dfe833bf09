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
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.trace.ForbiddenStep;
import dev.binnacle.spec.trace.ObservedProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The members behind an adapter. Each step checks Raft's properties. */
final class AdaptedCluster extends DrivenCluster {
    /** @param event the position of the recorded event that sent it */
    private record UnderWay(SentMessage message, int event) {}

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
    private String unsupported = "";

    AdaptedCluster(AdaptedRaft adapter, ClusterSettings settings, RunRecorder recorder) {
        super(adapter, settings, recorder);
        this.adapter = adapter;
        IntStream.rangeClosed(1, settings.voterCount()).mapToObj(Member::new).forEach(members::add);
        try {
            members.forEach(member -> ask(member, "start", "", "", RunEvent.NONE));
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
        switch (step.verb()) {
            case TIMEOUT -> ask(member, "timeout", "", "tick", RunEvent.NONE);
            case PROPOSE -> ask(member, "propose", " " + count, "propose 1", RunEvent.NONE);
            case CRASH -> ask(member, "start", "", "", RunEvent.NONE);
            case COMPACT -> ask(member, "compact", "", "", RunEvent.NONE);
            case READ -> {
                member.newestReadId = Integer.toString(count);
                member.newestRead = "waiting";
                ask(member, "read", " " + count, "read " + count, RunEvent.NONE);
            }
            default -> throw new IllegalArgumentException(step + " is not a step of an adapter");
        }
    }

    @Override
    protected void deliver(Packet packet) {
        var sent = (UnderWay) packet.message();
        ask(
                members.get(packet.to() - 1),
                "deliver",
                " " + sent.message().id(),
                "receive " + sent.message().traced(),
                sent.event());
    }

    /** @param input in the words of a trace; empty if they follow from the answer */
    private void ask(Member member, String verb, String argument, String input, int sendingEvent) {
        var answer = new Answer(member.state, members.size(), countOf(Verb.READ));
        if (verb.equals("read")) {
            answer.deeds.add(new Deed.BeginRead(member.newestReadId));
        }
        adapter.ask(verb + " " + member.number() + argument, answer);
        int event = recorder().events().size();
        MemberStep step = answer.toStep(event, verb.equals("start"));
        if (!answer.failure.isEmpty()) {
            recorder()
                    .add(
                            RunEvent.Kind.CORE_FAILED,
                            step.member(),
                            () -> StepLines.lineOf(wordsOf(input, step), step),
                            sendingEvent);
            throw new InvariantViolation(
                    "NoException", nameOf(step.member()) + " stops with " + AdaptedRaft.quoted(answer.failure));
        }
        if (recorder().isOn()) {
            RunEvent.Kind kind = RunEvent.Kind.CORE;
            for (String line : StepLines.of(wordsOf(input, step), member.state, step, answer.sent)) {
                recorder().add(kind, step.member(), () -> line, sendingEvent);
                kind = RunEvent.Kind.CORE_CONTINUED;
            }
        }
        answer.sent.forEach(
                message -> network().send(new UnderWay(message, event), step.member(), message.to(), message.kind()));
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.AnswerRead read && read.id().equals(member.newestReadId)) {
                member.newestRead = Integer.toString(read.index());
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
        return ForbiddenStep.firstIn(steps, members.size(), AdaptedCluster::nameOf);
    }

    @Override
    protected List<MemberStep> observedSteps() {
        return steps;
    }
}
