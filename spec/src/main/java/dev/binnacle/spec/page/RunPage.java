package dev.binnacle.spec.page;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonSerializer;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One HTML file that shows a run, and opens at its violation. {@code run.html} draws it, and needs no other file. */
public final class RunPage {
    /** Of a longer run, the page has the key steps and so many around the violation. */
    private static final int STEP_COUNT_MAX = 30_000;

    private static final int STEPS_AFTER_VIOLATION_MIN = 1_000;

    /** The keys of each map are sorted, so that equal runs give equal pages. */
    private static final Gson JSON = new GsonBuilder()
            .disableHtmlEscaping()
            .registerTypeHierarchyAdapter(Map.class, (JsonSerializer<Map<?, ?>>) (map, type, context) -> {
                var object = new JsonObject();
                map.keySet().stream()
                        .sorted(Comparator.comparing(Object::toString))
                        .forEach(key -> object.add(key.toString(), context.serialize(map.get(key))));
                return object;
            })
            .create();

    private final TraceWords words;
    private final RunVerdict verdict;
    private final String source;
    private final RunSteps steps;
    private final int forbiddenNumber; // 0 for none
    private final int violationNumber; // 0 for none
    private final List<PageStep> named;
    private Set<Integer> keySteps;
    private int firstRepeatedNumber; // 0 unless the run is stuck

    /**
     * @param numbers of the members, by the ids of their servers; 0 for a member that never starts
     * @param source the script or scenario that repeats the run; may be empty
     */
    public RunPage(List<RunEvent> events, LongToIntFunction numbers, RunVerdict verdict, String source) {
        this.words = new TraceWords(numbers);
        this.verdict = verdict;
        this.source = source;
        int forbiddenEvent = verdict.forbidden()
                .map(step -> IntStream.range(0, events.size())
                        .filter(position -> events.get(position).isTraced())
                        .skip(step.line())
                        .findFirst()
                        .orElseThrow())
                .orElse(RunEvent.NONE);
        this.steps = new RunSteps(events, words, forbiddenEvent);
        this.forbiddenNumber = steps.numberAt(forbiddenEvent);
        Set<Integer> clients = verdict.clients();
        Predicate<PageStep> isOfNamedClient = step -> step.isOfClient() && clients.contains(step.event.link());
        // The history of the clients is judged at the end, but its violation lies with the calls that it names.
        this.violationNumber = verdict.violation().isEmpty()
                ? 0
                : steps.all().stream()
                        .filter(isOfNamedClient)
                        .mapToInt(step -> step.number)
                        .max()
                        .orElse(steps.numberAt(verdict.event()));
        this.named = steps.all().stream()
                .filter(isOfNamedClient.or(step -> step.number == violationNumber || step.number == forbiddenNumber))
                .toList();
        this.keySteps = KeySteps.of(steps.all(), named, verdict.members());
    }

    /**
     * Marks the steps from this event on as those that repeat. The cause of a stall may be in any step, so all are
     * shown.
     */
    public RunPage repeatingFrom(int event) {
        firstRepeatedNumber = steps.numberAt(event - 1) + 1;
        keySteps = Set.of();
        return this;
    }

    public int stepCount() {
        return steps.all().size();
    }

    /** With how many steps it opens. */
    public int shownCount() {
        return keySteps.isEmpty() ? stepCount() : keySteps.size();
    }

    public Optional<String> forbiddenSentence() {
        return verdict.forbidden()
                .map(step -> "Step " + forbiddenNumber + " is the first that the model "
                        + (step.isUnmodelled() ? "cannot follow: " : "forbids: ") + step.reason());
    }

    public String html() {
        int end = named.isEmpty()
                ? stepCount()
                : Math.max(STEP_COUNT_MAX, named.getLast().number + STEPS_AFTER_VIOLATION_MIN);
        List<Object> rows = new ArrayList<>();
        Map<Integer, Object> states = new HashMap<>(steps.firstStates());
        Map<Integer, Object> changedStates = new HashMap<>(states);
        for (PageStep step : steps.all()) {
            if (!step.state.isEmpty() && !step.state.equals(states.put(step.event.member(), step.state))) {
                changedStates.put(step.event.member(), step.state);
            }
            if (keySteps.contains(step.number) || (step.number <= end && step.number > end - STEP_COUNT_MAX)) {
                rows.add(rowOf(step, Map.copyOf(changedStates)));
                changedStates.clear();
            }
        }
        Map<String, Object> run = new HashMap<>(Map.of(
                "violation",
                verdict.violation(),
                "violationStep",
                violationNumber,
                "forbidden",
                forbiddenSentence().orElse(""),
                "forbiddenStep",
                forbiddenNumber,
                "isUnmodelled",
                verdict.forbidden().filter(ForbiddenStep::isUnmodelled).isPresent(),
                "namedSteps",
                named.stream().map(step -> step.number).toList(),
                "keySteps",
                keySteps,
                "stepCount",
                stepCount(),
                "source",
                source,
                "steps",
                rows));
        run.put("firstRepeatedStep", firstRepeatedNumber);
        String json = JSON.toJson(run).replace("<", "\\u003c"); // nothing else can end a script element
        return resource("run.html").replace("/*script*/", resource("run.js")).replace("/*run*/", json);
    }

    /** @param states those that have changed since the previous row, by member */
    private Map<String, Object> rowOf(PageStep step, Map<Integer, Object> states) {
        return Map.of(
                "number",
                step.number,
                "kind",
                step.event.kind().isFault() ? "fault" : step.event.kind().name().toLowerCase(Locale.ROOT),
                "ms",
                step.event.atMs(),
                "member",
                step.event.member(),
                "client",
                step.isOfClient() ? step.event.link() : 0,
                "text",
                step.text,
                "source",
                step.source == null ? List.of() : List.of(step.source.number, step.source.event.member()),
                "sent",
                step.sent.stream()
                        .map(sent -> List.of(
                                words.number(sent.words.get(3)),
                                words.message(sent.words) + TraceWords.fields(sent.words),
                                sent.fate()))
                        .toList(),
                "remarks",
                step.remarks,
                "states",
                states);
    }

    private static String resource(String name) {
        try (InputStream in = RunPage.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
