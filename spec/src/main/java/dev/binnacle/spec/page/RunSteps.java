package dev.binnacle.spec.page;

import dev.binnacle.spec.page.RunEvent.Kind;
import dev.binnacle.spec.trace.TraceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns the events of a run into the steps of its page, and links each step to its causes. */
final class RunSteps {
    /** These inputs are no step unless they have an output. */
    private static final Set<String> QUIET_INPUTS = Set.of("tick", "applied", "receiving");

    private final List<RunEvent> events;
    private final TraceWords words;
    private final List<PageStep> steps = new ArrayList<>();
    private final int[] stepCountAfter;
    private final Map<Integer, TracedMember> members = new HashMap<>();
    private final Map<Integer, Object> firstStates = new TreeMap<>();
    private final MessageMatcher messages = new MessageMatcher();

    /** The newest step of a member with a mark, such as "2 persist 7". */
    private final Map<String, PageStep> marked = new HashMap<>();

    private StepSentence sentence;

    /** @param shownEvent becomes a step even if it has no effect */
    RunSteps(List<RunEvent> events, TraceWords words, int shownEvent) {
        this.events = events;
        this.words = words;
        this.sentence = new StepSentence(words);
        this.stepCountAfter = new int[events.size()];
        for (int position = 0; position < events.size(); position++) {
            RunEvent event = events.get(position);
            switch (event.kind()) {
                case CORE, CORE_CONTINUED, CORE_FAILED ->
                    addLine(event, position == shownEvent || isContinued(position));
                case REQUEST -> addRequest(newStep(event));
                case RESPONSE -> addResponse(newStep(event));
                case FAULT, END -> newStep(event);
                case LOG -> addRemark(event);
            }
            stepCountAfter[position] = steps.size();
        }
        messages.finish();
    }

    List<PageStep> all() {
        return steps;
    }

    Map<Integer, Object> firstStates() {
        return firstStates;
    }

    /** The number of the newest step up to this event; 0 if there is none. */
    int numberAt(int event) {
        return event < 0 ? 0 : event < events.size() ? stepCountAfter[event] : steps.size();
    }

    private boolean isContinued(int position) {
        return position + 1 < events.size() && events.get(position + 1).kind() == Kind.CORE_CONTINUED;
    }

    private PageStep newStep(RunEvent event) {
        var step = new PageStep(steps.size() + 1, event);
        steps.add(step);
        sentence = new StepSentence(words);
        return step;
    }

    private void addRemark(RunEvent event) {
        if (!steps.isEmpty()) {
            steps.getLast()
                    .remarks
                    .add((event.member() == RunEvent.CLUSTER ? "" : "m" + event.member() + ": ") + event.text());
        }
    }

    private void addRequest(PageStep step) {
        mark(step, "client " + step.event.link());
        mark(step, "request");
    }

    /** A response follows from what its member has applied, or has learned about reads, while the call was open. */
    private void addResponse(PageStep step) {
        PageStep request = find(step, "client " + step.event.link());
        step.setSource(request);
        for (String output : List.of("serve-read", "apply")) {
            PageStep cause = find(step, output);
            if (request != null && cause != null && cause.number > request.number) {
                step.addCause(cause);
            }
        }
    }

    private void addLine(RunEvent event, boolean isShown) {
        TraceLine line = TraceLine.parse("trace", event.text());
        boolean isFirstStart = line.isStart() && !members.containsKey(event.member());
        TracedMember member = members.computeIfAbsent(event.member(), any -> new TracedMember(words));
        boolean isQuiet = isFirstStart
                || (QUIET_INPUTS.contains(line.kind()) && line.outputs().isEmpty());
        if (isQuiet && !isShown && event.kind() == Kind.CORE) {
            member.follow(line);
            firstStates.computeIfAbsent(event.member(), any -> member.picture());
            return;
        }
        PageStep step = event.kind() == Kind.CORE_CONTINUED ? steps.getLast() : newStep(event);
        sentence.add(line, member);
        if (event.kind() == Kind.CORE_FAILED) {
            sentence.addFailure();
        }
        step.electsLeader |=
                line.state().get(0).equals("LEADER") && !member.role().equals("LEADER");
        boolean asksForChange = line.kind().equals("propose-change")
                || (line.isReceipt() && line.message().get(0).equals("forwarded-change"));
        step.changesMembers |= line.outputs().stream()
                .map(output -> output.get(0))
                .anyMatch(output -> output.equals("membership") || (asksForChange && output.equals("persist")));
        member.follow(line);
        step.text = sentence.text();
        step.state = member.picture();
        linkInput(step, line, event.link());
        line.outputs().forEach(output -> linkOutput(step, output));
    }

    private void linkInput(PageStep step, TraceLine line, int sendingEvent) {
        switch (line.kind()) {
            case "receive" ->
                messages.onReceived(
                        step,
                        line.message(),
                        sendingEvent == RunEvent.NONE ? null : steps.get(numberAt(sendingEvent) - 1));
            case "persisted" ->
                step.addCause(find(step, "persist " + line.input().get(1)));
            case "read", "propose", "propose-change" -> {
                mark(step, String.join(" ", line.input()));
                step.addCause(find(step, "request"));
            }
            default -> {}
        }
    }

    private void linkOutput(PageStep step, List<String> output) {
        switch (output.get(0)) {
            case "send" -> messages.onSent(step, output.subList(1, output.size()));
            case "persist" -> mark(step, "persist " + output.get(1));
            case "apply" -> mark(step, "apply");
            case "serve-read" -> {
                mark(step, "serve-read");
                step.addCause(find(step, "read " + output.get(1)));
            }
            default -> {}
        }
    }

    private void mark(PageStep step, String mark) {
        marked.put(step.event.member() + " " + mark, step);
    }

    private @Nullable PageStep find(PageStep ofMember, String mark) {
        return marked.get(ofMember.event.member() + " " + mark);
    }
}
