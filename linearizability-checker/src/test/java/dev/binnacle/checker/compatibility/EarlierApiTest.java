package dev.binnacle.checker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Judgement;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.WitnessVerifier;
import dev.binnacle.checker.etcd.EtcdJsonLines;
import dev.binnacle.checker.etcd.EtcdStory;
import dev.binnacle.checker.etcd.Finding;
import dev.binnacle.checker.etcd.RevisionJudge;
import dev.binnacle.checker.explain.Explainer;
import dev.binnacle.checker.explain.Explanation;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.GrowingSet;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.KeyValue;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.report.GithubAnnotations;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.HtmlReport;
import dev.binnacle.checker.report.JUnitReport;
import dev.binnacle.checker.report.JsonReport;
import dev.binnacle.checker.report.Story;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.Progress;
import dev.binnacle.checker.search.Reduction;
import dev.binnacle.checker.search.Reductions;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that use the first names of the public types compile and run. A name here is removed only in a release that
 * announces it; the classes themselves refer to the current names.
 */
@SuppressWarnings("deprecation")
class EarlierApiTest {
    private static final CheckOptions OPTIONS = CheckOptions.defaults()
            .withThreads(1)
            .withTimeLimitNs(5_000_000_000L)
            .withFrontierBytesMax(1 << 20)
            .withProgress(Progress.NONE)
            .withReductions(Reductions.all());

    @TempDir
    Path directory;

    private record Toggle() implements Specification<Boolean> {
        @Override
        public String name() {
            return "toggle";
        }

        @Override
        public Boolean initial() {
            return false;
        }

        @Override
        public Optional<Action<Boolean>> action(Shape shape) {
            return switch (shape.function()) {
                case "flip" -> Optional.of(state -> !state);
                case "read" -> Optional.of(Guarded.observe((Boolean) shape.result()));
                default -> throw unknownFunction(shape);
            };
        }
    }

    private static History history(Shape first, Shape second) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.add(1, 1, 2, first);
        builder.add(2, 3, 4, second);
        return builder.build(HistorySource.of("program", "program").withClock(true));
    }

    private static Shape shape(String function, Object argument, Object result) {
        return new Shape(function, Nil.NIL, argument, result, Outcome.OK);
    }

    @Test
    void a_judgement_has_its_components_and_explains_a_violation() {
        History history = history(shape("flip", Nil.NIL, Nil.NIL), shape("read", Nil.NIL, false));

        Judgement<Boolean> judgement = Checker.check(history, new Toggle(), OPTIONS);

        SplitHistory<Boolean> split = judgement.split();
        assertThat(judgement)
                .isEqualTo(new Judgement<>(
                        history, new Toggle(), split, judgement.parts(), judgement.cause(), judgement.checkNs()));
        assertThat(judgement.verdict()).isEqualTo(Verdict.VIOLATION);
        PartVerdict.Violation violation = judgement.violation().orElseThrow();
        Explanation explanation = Explainer.explain(judgement, violation);
        assertThat(explanation.core()).containsExactly(history.operation(0), history.operation(1));
        List<Operation> core = explanation.core();
        assertThat(WitnessVerifier.refutesAll(core, new Toggle())).contains(true);
    }

    @Test
    void reductions_have_their_first_names() {
        History history = history(shape("flip", Nil.NIL, Nil.NIL), shape("read", Nil.NIL, true));
        Reductions reductions = Reductions.only(
                EnumSet.of(Reduction.STRAIGHT_PASS, Reduction.STROLL, Reduction.SOURCELESS_OBSERVATIONS));

        assertThat(Checker.check(history, new Toggle(), OPTIONS.withReductions(reductions))
                        .verdict())
                .isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void renamed_models_check_as_before() {
        History set = history(shape("add", 1L, Nil.NIL), shape("read", Nil.NIL, List.of(1L)));
        History strings = history(shape("append", "a", Nil.NIL), shape("get", Nil.NIL, "b"));

        assertThat(Checker.check(set, new GrowingSet(), OPTIONS).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(Checker.check(strings, new KeyValue(), OPTIONS).verdict()).isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void an_etcd_history_becomes_a_finding_and_a_story() throws Exception {
        Path file = Files.writeString(directory.resolve("etcd.jsonl"), """
                {"format":"binnacle-history","version":1,"model":"etcd"}
                {"client":1,"call":1,"return":2,"outcome":"ok","f":"put","key":"a","value":"1","revision":2}
                {"client":1,"call":3,"return":4,"outcome":"ok","f":"range","key":"a","revision":1,"count":0}
                """);
        History history = EtcdJsonLines.read(file);

        RevisionJudge.Ruling ruling = RevisionJudge.judge(history);
        Finding finding = ruling.finding();
        Story story = EtcdStory.of(history);

        assertThat(finding.name()).isEqualTo("STALE_READ");
        assertThat(ruling.place()).isEmpty();
        assertThat(story.headline().verdict()).isEqualTo(finding.verdict());
        assertThat(story.sentences()).isEqualTo(finding.sentences());
        assertThat(story.core().operations()).isEqualTo(finding.operations());
    }

    @Test
    void a_story_is_written_in_every_format() throws Exception {
        History history = history(shape("flip", Nil.NIL, Nil.NIL), shape("read", Nil.NIL, false));
        Story story = new Story(
                new Story.Headline("title", "toggle", Verdict.VIOLATION, 1),
                HistoryTimeline.of(history),
                List.of("A sentence."),
                Story.Core.of(List.of(0, 1)),
                Story.Placing.none());
        Path html = directory.resolve("story.html");
        Path json = directory.resolve("story.json");
        Path junit = directory.resolve("story.xml");

        HtmlReport.write(html, story);
        JsonReport.write(json, List.of(story));
        JUnitReport.write(junit, List.of(story));

        assertThat(html).content().contains("A sentence.");
        assertThat(json).content().contains("\"core\":[0, 1]");
        assertThat(junit).content().contains("failures=\"1\"");
        assertThat(GithubAnnotations.of(story))
                .hasValueSatisfying(line -> assertThat(line).startsWith("::error"));
    }

    /** Compiled programs refer to a method by its exact parameter and result types. */
    @Test
    void compiled_programs_find_their_methods() throws Exception {
        assertThat(Checker.class
                        .getMethod("check", History.class, Specification.class, CheckOptions.class)
                        .getReturnType())
                .isEqualTo(Judgement.class);
        assertThat(Explainer.class.getMethod("explain", Judgement.class, PartVerdict.Violation.class))
                .isNotNull();
        assertThat(HtmlReport.class.getMethod("write", Path.class, Story.class, OpenOption[].class))
                .isNotNull();
        assertThat(JsonReport.class.getMethod("write", Path.class, List.class)).isNotNull();
        assertThat(JUnitReport.class.getMethod("write", Path.class, List.class)).isNotNull();
        assertThat(GithubAnnotations.class.getMethod("of", Story.class)).isNotNull();
    }
}
