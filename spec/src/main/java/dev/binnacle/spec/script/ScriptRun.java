package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunPage;
import dev.binnacle.spec.page.RunVerdict;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A script that was played on a Raft, and judged by Raft's properties, the model and its own expectations. */
public final class ScriptRun {
    /** Members that exchange more messages than this, without a timeout, never settle. */
    private static final int DELIVERY_COUNT_MAX = 10_000;

    private static final int REPLAY_COUNT = 3;
    private static final String NOT_REPEATED = "This run could not be repeated each time, so it is shown as it was"
            + " recorded. A replay of its script may end differently.";

    private final Script script;
    private final Trial trial;
    private final List<String> unmet = new ArrayList<>();
    private final List<String> unjudged = new ArrayList<>();
    private final Optional<ForbiddenStep> forbidden;
    private int firstUnmetEvent = RunVerdict.AT_END;
    private String impossible = "";
    private boolean isRepeatable = true;

    /** The run goes on after an unmet expectation, so that it shows the harm that follows. */
    private ScriptRun(DrivenRaft raft, Script script) {
        this.script = script;
        this.trial = new Trial(raft, script.settings(), true);
        for (int i = 0; i < script.steps().size() && impossible.isEmpty() && !trial.hasEnded(); i++) {
            take(script.steps().get(i), "line " + script.lineNumbers().get(i));
        }
        if (trial.cluster().hasMissedInterruption()) {
            unjudged.add("a step 'interrupt' has crashed no member. That member must send a message in the next step,"
                    + " which shows what it has committed or restored there. Move the step, or remove it.");
        }
        this.forbidden = trial.forbiddenStep();
    }

    private ScriptRun(Trial recorded) {
        this.script = recorded.script();
        this.trial = recorded;
        this.forbidden = recorded.forbiddenStep();
    }

    /** A run that a search has found, as it was recorded. Its script is played to see whether it repeats the run. */
    static ScriptRun ofFound(Trial found) {
        var run = new ScriptRun(found.recorded());
        for (int count = 0; count < REPLAY_COUNT && run.isRepeatable; count++) {
            run.isRepeatable = ScriptShrinker.unlessBroken(
                            () -> of(found.cluster().raft(), run.script).trial)
                    .filter(again -> again.outcome().equals(run.trial.outcome())
                            && again.rule().equals(run.trial.rule()))
                    .isPresent();
        }
        return run;
    }

    public static ScriptRun of(Script script) {
        return of(DrivenRaft.CORE, script);
    }

    public static ScriptRun of(DrivenRaft raft, Script script) {
        return new ScriptRun(raft, script);
    }

    private void take(Step step, String place) {
        String obstacle = trial.cluster().obstacleTo(step);
        if (!obstacle.isEmpty()) {
            impossible =
                    place + ": '" + step + "' is impossible, because " + obstacle + ". These steps are possible:\n  "
                            + String.join("\n  ", trial.cluster().possibleSteps());
            return;
        }
        switch (step.verb()) {
            case EXPECT -> expect(step, place);
            case SETTLE -> moveAll(Verb.DELIVER, step.members(), place);
            case CLEAR -> moveAll(Verb.DROP, step.members(), place);
            case RECOVER -> recover(step, place);
            default -> trial.tryStep(step);
        }
    }

    private void recover(Step step, String place) {
        int namedCount = Set.copyOf(step.members()).size();
        if (namedCount > 0
                && namedCount < trial.cluster().members().size()
                && Recovery.mayDisagreeOnMajority(trial.cluster())) {
            unjudged.add(place + ": the progress of a majority alone, because the members may disagree on what a"
                    + " majority is after a change of the membership. Write 'recover' without names.");
        }
        trial.tryStep(step);
    }

    /** Whether it has left out something that its script asks for. {@link #sentences} then has the remedy. */
    public boolean isIncomplete() {
        return !unjudged.isEmpty();
    }

    private void expect(Step step, String place) {
        String subject = step.words().get(0);
        String expected = String.join(" ", step.words().subList(1, step.words().size()));
        String actual = trial.cluster().member(step.member()).valueOf(subject);
        if (!actual.equals(expected)) {
            addUnmet(place + " expects '" + subject + " " + expected + "' of m" + step.member() + ", but it has '"
                    + subject + " " + actual + "'");
        }
    }

    private void addUnmet(String sentence) {
        firstUnmetEvent =
                Math.min(firstUnmetEvent, trial.cluster().recorder().events().size() - 1);
        unmet.add("Expectation: " + sentence);
    }

    private void moveAll(Verb verb, List<Integer> group, String place) {
        ScriptedNetwork network = trial.cluster().network();
        for (int count = 0; count < DELIVERY_COUNT_MAX; count++) {
            Optional<Packet> oldest = network.packets().stream()
                    .filter(packet -> group.isEmpty() || (group.contains(packet.from()) && group.contains(packet.to())))
                    .findFirst();
            if (oldest.isEmpty() || trial.violation().isPresent()) {
                return;
            }
            Step step = network.stepFor(verb, oldest.get());
            if (!trial.cluster().obstacleTo(step).isEmpty()) {
                return;
            }
            trial.tryStep(step);
        }
        addUnmet(place + " expects the members to settle, but they have exchanged " + DELIVERY_COUNT_MAX + " messages");
    }

    public List<String> trace() {
        return trial.cluster().recorder().trace();
    }

    Trial trial() {
        return trial;
    }

    /** False if its script has led to another end when it was played again. */
    public boolean isRepeatable() {
        return isRepeatable;
    }

    /** The script as its file and the page have it. */
    private String scriptText() {
        return (isRepeatable ? "" : "# " + NOT_REPEATED + "\n") + script.text();
    }

    private String withCaveat(String sentence) {
        return isRepeatable || sentence.isEmpty() ? sentence : sentence + ". " + NOT_REPEATED;
    }

    /** Whether it violates a property, or takes a step that the model forbids. */
    boolean isUnsafe() {
        return trial.violation().isPresent() || forbidden.isPresent();
    }

    /** Whether all that is wrong with it is a step that the model lacks, or messages that do not end. */
    public boolean isUndecided() {
        return hasFailed()
                && trial.violation().isEmpty()
                && unmet.isEmpty()
                && trial.stall().stream().allMatch(Stall::isUndecided)
                && unacceptedStep().stream().allMatch(ForbiddenStep::isUnmodelled);
    }

    public boolean hasFailed() {
        boolean hasEndedBadly = trial.hasEnded() && !trial.cluster().raft().accepts(trial.outcome());
        return hasEndedBadly || unacceptedStep().isPresent() || !unmet.isEmpty();
    }

    private Optional<ForbiddenStep> unacceptedStep() {
        return forbidden.filter(step -> !trial.cluster().raft().accepts(step.rule()));
    }

    /** The step at which the script stopped, with the possible ones; empty if it had no impossible step. */
    public String impossibleStep() {
        return impossible;
    }

    /** The shortest run found that is unsafe in the same way; this one if it is safe. */
    public ScriptRun shrunk() {
        return isUnsafe()
                ? of(
                        trial.cluster().raft(),
                        ScriptShrinker.shrink(trial, ShrinkTimer.unlimited()).script())
                : this;
    }

    /** Ends with the steps that repeat, unless a forbidden step follows them. */
    private RunPage pageOf(Stall stall) {
        List<RunEvent> events = trial.cluster().recorder().events();
        Optional<Stall.Repetition> repetition = stall.repetition().filter(found -> {
            long lineCount = events.stream()
                    .limit(found.endEvent())
                    .filter(RunEvent::isTraced)
                    .count();
            return forbidden.filter(step -> step.line() >= lineCount).isEmpty();
        });
        List<RunEvent> shown = new ArrayList<>(
                events.subList(0, repetition.map(Stall.Repetition::endEvent).orElse(events.size())));
        int firstRepeated = repetition.map(Stall.Repetition::firstEvent).orElse(RunVerdict.AT_END);
        String end = firstRepeated < shown.size()
                ? "The marked steps repeat until the check gives up"
                : "The check gives up";
        shown.add(new RunEvent(RunEvent.Kind.FAULT, RunEvent.NONE, RunEvent.CLUSTER, end, RunEvent.NONE));
        var verdict = new RunVerdict(withCaveat(stall.sentence()), RunVerdict.AT_END, forbidden);
        return new RunPage(shown, id -> (int) id, verdict, scriptText()).repeatingFrom(firstRepeated);
    }

    public RunPage page() {
        if (trial.stall().isPresent()) {
            return pageOf(trial.stall().get());
        }
        String sentence =
                trial.violation().map(InvariantViolation::describe).orElse(unmet.isEmpty() ? "" : unmet.get(0));
        var verdict = new RunVerdict(
                withCaveat(sentence), trial.violation().isPresent() ? RunVerdict.AT_END : firstUnmetEvent, forbidden);
        return new RunPage(trial.cluster().recorder().events(), id -> (int) id, verdict, scriptText());
    }

    /** The result, for the console. */
    public List<String> sentences() {
        RunPage page = page();
        List<String> lines = new ArrayList<>();
        lines.add("This run of " + page.stepCount() + (page.stepCount() == 1 ? " step " : " steps ") + outcome() + ".");
        trial.violation().map(InvariantViolation::describe).ifPresent(lines::add);
        trial.stall().map(Stall::sentence).ifPresent(lines::add);
        lines.addAll(unmet);
        if (!hasFailed()) {
            unjudged.forEach(sentence -> lines.add("UNDECIDED. Not judged: " + sentence));
        }
        page.forbiddenSentence().ifPresent(lines::add);
        if (!isRepeatable) {
            lines.add(NOT_REPEATED);
        }
        return lines;
    }

    private String outcome() {
        if (trial.violation().isPresent()) {
            return switch (trial.property()) {
                case "LeaderCompleteness" -> "loses a write";
                case Outcomes.NO_EXCEPTION -> "ends with an exception";
                case "ReadsLinearizable" -> "reads stale data";
                default ->
                    trial.violation().get() instanceof InvariantViolation
                            ? "violates " + trial.property()
                            : "ends with an exception";
            };
        } else if (trial.stall().isPresent()) {
            return trial.stall().get().isUndecided() ? "does not come to rest" : "is stuck";
        } else if (forbidden.isPresent()) {
            return "leaves the model, although it violates no property";
        }
        return unmet.isEmpty()
                ? "keeps Raft's properties, follows the model and meets its expectations"
                : "does not meet its expectations";
    }

    /** Writes the page, and the script beside it. Returns the lines for the console. */
    public List<String> report(Path pageFile) throws IOException {
        return report(pageFile, "");
    }

    /** @param options that the command needs to replay the script, each after a space */
    public List<String> report(Path pageFile, String options) throws IOException {
        Path scriptFile =
                pageFile.resolveSibling(pageFile.getFileName().toString().replaceFirst("\\.html$", "") + ".script");
        Files.writeString(pageFile, page().html());
        Files.writeString(scriptFile, scriptText());
        List<String> lines = sentences();
        lines.add("page: " + pageFile);
        String launcher = System.getProperty("binnacle.archive") == null ? "./binnacle" : "binnacle";
        lines.add("replay: " + launcher + " simulate" + options + " --script " + forShell(scriptFile.toString()));
        return lines;
    }

    /** The text as one word of a shell command. */
    public static String forShell(String text) {
        return text.matches("[\\w./=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
