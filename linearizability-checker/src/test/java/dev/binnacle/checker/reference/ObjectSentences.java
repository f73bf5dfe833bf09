package dev.binnacle.checker.reference;

import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides by brute force whether the sentences that explain a violation of linearizability are true. */
final class ObjectSentences {
    private static final Pattern STEP = Pattern.compile("\\(step (\\d+) of (\\d+) of a drain\\)");
    private static final Pattern LINE = Pattern.compile("\\(line (\\d+)");

    private static final String VERSIONED = "versioned-register";

    private final String model;
    private final @Nullable Object initial;
    private final List<Call> file; // from line 2 on
    private final Call failing;
    private final List<Call> ofKey;
    private final Set<@Nullable Object> states = new HashSet<>(); // that the operations lead to in any order

    /** @param sentences of a file in {@link FileFormat#INTERVALS} */
    ObjectSentences(String model, List<Call> file, List<String> sentences) {
        this.model = model;
        this.initial = SequentialObjects.initial(model);
        this.file = file;
        this.failing = named(sentences.get(0));
        boolean isByElement = sentences.stream().anyMatch(each -> each.contains("with the same element"));
        this.ofKey = file.stream()
                .filter(call -> Objects.equals(call.key(), failing.key()) && !call.is("fail"))
                .flatMap(this::steps)
                .filter(call -> !isByElement
                        || Objects.equals(
                                call.f().equals("enqueue") ? call.argument() : call.result(), failing.result()))
                .toList();
        addStates(ofKey);
        if (model.equals(VERSIONED)) {
            addStates(prefix());
        }
    }

    /** A drain without a response has a step for each element that nobody received, as the explanation says. */
    private Stream<Call> steps(Call call) {
        int unreceived = file.stream()
                .filter(each -> Objects.equals(each.key(), call.key()) && !each.is("fail"))
                .mapToInt(each -> each.f().equals("enqueue")
                        ? 1
                        : each.result() instanceof List<?> elements ? -elements.size() : each.result() == null ? 0 : -1)
                .sum();
        return LinearizabilityReference.steps(call, Math.max(0, unreceived));
    }

    /** Returns the step of a drain that the sentence names, and any other operation as it is. */
    private Call step(Call call, String sentence) {
        Matcher step = STEP.matcher(sentence);
        if (!step.find()) {
            return call.is("info") && sentence.contains("(a step of a drain)")
                    ? steps(call).findFirst().orElseThrow()
                    : call;
        }
        Object named =
                new LinearizabilityReference.Step(Integer.parseInt(step.group(1)) - 1, Integer.parseInt(step.group(2)));
        return steps(call)
                .filter(each -> named.equals(each.argument()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * What the states depend on. The many steps of drains without a response are equal in this form, so that the search
     * does not try each subset of them.
     */
    private record Action(
            String f, @Nullable Object argument, @Nullable Object result) {
        static Action of(Call call) {
            boolean isStep = call.argument() instanceof LinearizabilityReference.Step;
            return new Action(call.f(), isStep ? null : call.argument(), call.result());
        }
    }

    private void addStates(List<Call> calls) {
        addStates(initial, calls.stream().map(Action::of).toList(), new HashSet<>());
    }

    private void addStates(@Nullable Object state, List<Action> rest, Set<List<?>> visited) {
        states.add(state);
        for (Action action : visited.add(Arrays.asList(state, rest)) ? rest : List.<Action>of()) {
            List<Action> others = new ArrayList<>(rest);
            others.remove(action);
            SequentialObjects.run(model, state, action.f(), action.argument()).stream()
                    .filter(effect -> effect.result() == null
                            || action.result() == null
                            || effect.result().equals(action.result()))
                    .forEach(effect -> addStates(effect.state(), others, visited));
        }
    }

    private Call named(String sentence) {
        return step(
                file.get(Integer.parseInt(LINE.matcher(sentence)
                                .results()
                                .findFirst()
                                .orElseThrow()
                                .group(1))
                        - 2),
                sentence);
    }

    /** @throws AssertionError if the sentence is of no known kind, so that a new one needs its check */
    boolean isTrue(String sentence, List<String> all) {
        if (sentence.endsWith("; no order of the operations up to then allows this.")) {
            return sentence.startsWith("Client " + failing.interval().client() + " called '" + failing.f())
                    && sentence.contains(
                            failing.is("refused")
                                    ? "it was refused"
                                    : hasResult(failing) ? "received '" + resultText(failing) + "'" : "it succeeded")
                    && !hasOrder(initial, prefix());
        }
        if (sentence.startsWith("While it was open")) {
            return listed(sentence, "could only be (.*)\\.").equals(texts(statesWhileOpen()));
        }
        if (sentence.startsWith("It is possible in the state")) {
            return texts(statesWhileOpen().filter(state -> hasOrder(state, List.of(failing))))
                    .equals(listed(sentence, "in the state (.*), but"));
        }
        if (sentence.startsWith("It needed the state")) {
            return isTrueOfNeededState(sentence);
        }
        if (sentence.startsWith("It returned the value of")) {
            Collection<?> returned =
                    failing.result() instanceof Collection<?> elements ? elements : Arrays.asList(failing.result());
            return failedCall(sentence).anyMatch(call -> returned.contains(call.argument()));
        }
        if (sentence.startsWith("Without ")) {
            return hasOrder(initial, without(ofKey, sentence.startsWith("Without this") ? failing : calledAt(sentence)))
                    && isScoped(sentence);
        }
        if (sentence.endsWith("took effect although its condition did not hold.")) {
            return hasOrderWithoutCondition(sentence.contains("this one") ? failing : calledAt(sentence))
                    && isScoped(sentence);
        }
        if (sentence.contains(" alone ")) {
            boolean isCut = all.stream().anyMatch(each -> each.startsWith("  and "));
            return isCut ? !hasOrder(initial, prefix()) : isTrueOfCore(sentence, listedLines(all));
        }
        if (sentence.startsWith("  client")) {
            return isTrueOfListedOperation(sentence);
        }
        if (sentence.startsWith("A drain ")) { // defines the steps that this class counts
            return file.stream()
                    .anyMatch(call -> call.f().equals("drain")
                            && call.is(sentence.contains("without a response") ? "info" : "ok"));
        }
        if (sentence.matches("  and \\d+ others")) {
            return all.stream()
                    .anyMatch(each -> each.startsWith("These "
                            + (listedLines(all).size() + Integer.parseInt(sentence.replaceAll("\\D", ""))) + " "));
        }
        throw new AssertionError("no check for: " + sentence);
    }

    private static List<String> listedLines(List<String> sentences) {
        return sentences.stream().filter(each -> each.startsWith("  client")).toList();
    }

    private boolean isScoped(String sentence) {
        return failing.key() == null || sentence.contains(" on " + failing.key()) || sentence.contains("same element");
    }

    private boolean hasResult(Call call) {
        return call.result() != null || List.of("read", "get", "dequeue").contains(call.f());
    }

    /** The call that the sentence names as failed, if it is that, and if the failing operation could have seen it. */
    private Stream<Call> failedCall(String sentence) {
        int line = Integer.parseInt(
                listed(sentence, " in line (\\d+)\\.").iterator().next());
        return Stream.of(file.get(line - 2))
                .filter(call -> (call.is("fail") || call.is("refused"))
                        && Objects.equals(call.key(), failing.key())
                        && !failing.returnedBefore(call)
                        && sentence.contains("' by client " + call.interval().client() + " "));
    }

    /** A compare-and-set also counts from the state that it expects. */
    private boolean canLeadTo(Call call, Set<String> needed) {
        List<@Nullable Object> before = new ArrayList<>(states);
        if (call.f().equals("cas") && call.argument() instanceof List<?> pair) {
            before.add(pair.get(0));
        }
        return before.stream()
                .flatMap(state -> SequentialObjects.run(model, state, call.f(), call.argument()).stream())
                .anyMatch(effect -> needed.contains(stateText(effect.state())));
    }

    private Call calledAt(String sentence) {
        long time = Long.parseLong(listed(sentence, " at (\\d+) ns").iterator().next());
        return step(
                file.stream()
                        .filter(call -> call.interval().call() == time)
                        .findFirst()
                        .orElseThrow(),
                sentence);
    }

    private boolean isTrueOfNeededState(String sentence) {
        Set<String> needed = listed(sentence, "needed the state (.*?), (?:but|which)");
        boolean needsIt = states.stream()
                .allMatch(state -> !hasOrder(state, List.of(failing)) || needed.contains(stateText(state)));
        if (sentence.contains("which is the effect of")) {
            return needsIt && failedCall(sentence).anyMatch(call -> canLeadTo(call, needed));
        }
        if (sentence.contains("but missed")) {
            String missed = listed(sentence, "missed '(.*), which").iterator().next();
            return needsIt
                    && ofKey.stream()
                            .anyMatch(call -> call.returnedBefore(failing)
                                    && missed.startsWith(call.f())
                                    && missed.endsWith(
                                            "client " + call.interval().client()))
                    && statesWhileOpen().noneMatch(state -> needed.contains(stateText(state)));
        }
        boolean isProduced = without(prefix(), failing).stream()
                .anyMatch(call -> states.stream()
                        .anyMatch(before -> !needed.contains(stateText(before))
                                && SequentialObjects.run(model, before, call.f(), call.argument()).stream()
                                        .anyMatch(effect ->
                                                !call.is("refused") && needed.contains(stateText(effect.state())))));
        Object wanted = failing.argument() instanceof List<?> change ? change.get(0) : failing.result();
        return needsIt
                && (!isProduced || ofKey.stream().anyMatch(call -> call.is("refused")))
                && (!sentence.contains("--initial") || hasOrder(wanted, ofKey));
    }

    private boolean hasOrderWithoutCondition(Call blamed) {
        Object after = switch (blamed.f()) {
            case "cas" -> ((List<?>) Objects.requireNonNull(blamed.argument())).get(1);
            case "grant" -> "alive";
            case "revoke" -> "gone";
            default -> blamed.f().equals("acquire");
        };
        List<Call> calls = new ArrayList<>(without(ofKey, blamed));
        calls.add(new Call(blamed.interval(), blamed.key(), "write", after, null, blamed.outcome()));
        return hasOrder(initial, calls);
    }

    private boolean isTrueOfCore(String sentence, List<String> lines) {
        List<Call> core = lines.stream()
                .map(line -> line.contains("not returned by then") ? withoutResult(named(line)) : named(line))
                .toList();
        Set<String> starts = sentence.contains("from the state") ? listed(sentence, "from the state (.*):") : Set.of();
        List<@Nullable Object> before = new ArrayList<>(states);
        if (sentence.contains("whatever the state") && model.equals(VERSIONED)) {
            LongStream.range(0, 10)
                    .forEach(version -> Stream.of(null, 1L, 2L, 13L, 99L)
                            .forEach(value -> before.add(Arrays.asList(version, value))));
        } else if (sentence.contains("whatever the state") && model.endsWith("register")) {
            before.addAll(List.of(1L, 2L, 13L, 99L));
        } else if (sentence.contains("possible before")) {
            before.removeIf(state -> !Objects.equals(state, initial) && !mayPrecede(state, core));
        } else if (!starts.isEmpty()) {
            before.removeIf(state -> !starts.contains(stateText(state)));
        }
        return (core.size() == 1 || sentence.startsWith("These " + core.size() + " "))
                && before.stream().noneMatch(state -> hasOrder(state, core));
    }

    /** Whether the operations that returned before the first one of the core can leave the state. */
    private boolean mayPrecede(@Nullable Object state, List<Call> core) {
        List<Call> earlier = new ArrayList<>(ofKey.stream()
                .filter(call -> core.stream().allMatch(call::returnedBefore))
                .toList());
        earlier.add(observation(core.get(0).interval(), state));
        return hasOrder(initial, earlier);
    }

    private boolean isTrueOfListedOperation(String line) {
        Call call = named(line);
        boolean isOpen = line.contains("not returned by then");
        String outcome = isOpen || call.is("info")
                ? "?"
                : call.is("refused") ? "refused" : hasResult(call) ? resultText(call) : "ok";
        return line.startsWith("  client " + call.interval().client() + ": " + call.f())
                && line.contains(" -> " + outcome + " (")
                && line.contains("no response") == call.is("info")
                && (!isOpen || returnsLater(call));
    }

    private Stream<@Nullable Object> statesWhileOpen() {
        return states.stream().filter(state -> {
            List<Call> calls = new ArrayList<>(without(prefix(), failing));
            calls.add(observation(failing.interval(), state));
            return hasOrder(initial, calls);
        });
    }

    private Call observation(Call.Interval interval, @Nullable Object state) {
        Object shown = SequentialObjects.run(model, state, SequentialObjects.OBSERVE, null)
                .get(0)
                .result();
        return new Call(
                interval,
                failing.key(),
                SequentialObjects.OBSERVE,
                failing.argument(),
                shown,
                "ok"); // in its place among steps
    }

    /** Returns what was known at the return of the failing operation. */
    private List<Call> prefix() {
        long end = failing.interval().end();
        return ofKey.stream()
                .filter(call -> call.interval().call() < end)
                .map(call -> returnsLater(call) ? withoutResult(call) : call)
                .toList();
    }

    private boolean returnsLater(Call call) {
        return call.interval().end() > failing.interval().end()
                || LinearizabilityReference.isEarlierStep(failing, call);
    }

    private static Call withoutResult(Call call) {
        return new Call(call.interval(), call.key(), call.f(), call.argument(), null, "info");
    }

    private static List<Call> without(List<Call> calls, Call left) {
        return calls.stream()
                .filter(call ->
                        !call.interval().equals(left.interval()) || !Objects.equals(call.argument(), left.argument()))
                .toList();
    }

    private boolean hasOrder(@Nullable Object state, List<Call> calls) {
        return LinearizabilityReference.isLinearizable(model, state, calls);
    }

    private static Set<String> listed(String sentence, String regex) {
        String found = Pattern.compile(regex)
                .matcher(sentence)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return Stream.of(found.split(" or ", -1)).map(ObjectSentences::sorted).collect(Collectors.toSet());
    }

    /** Sorts the elements in the text of a set or a map. */
    private static String sorted(String text) {
        return !text.endsWith("}")
                ? text
                : Stream.of(text.replaceAll("[#{}]", "").split(text.startsWith("#") ? " " : ", ", -1))
                        .sorted()
                        .toList()
                        .toString();
    }

    private Set<String> texts(Stream<@Nullable Object> some) {
        return some.map(this::stateText).collect(Collectors.toSet());
    }

    private String stateText(@Nullable Object state) {
        Object shown = SequentialObjects.run(model, state, SequentialObjects.OBSERVE, null)
                .get(0)
                .result();
        if (model.equals("fenced-lock") && state instanceof List<?> lock) {
            return (lock.get(0).equals(0L) ? "free" : "held under token " + lock.get(0)) + " (greatest token issued "
                    + lock.get(1) + ", seen " + lock.get(2) + ")";
        }
        return model.equals("mutex")
                ? (Objects.equals(state, true) ? "held" : "free")
                : "new".equals(state) ? "not granted" : sorted(text(shown));
    }

    /** JSON has a list for a set. */
    private static String resultText(Call call) {
        return text(call.result() instanceof Set<?> set ? List.copyOf(set) : call.result());
    }

    private static String text(@Nullable Object value) {
        return value == null ? "nil" : Shape.text(value).replace("null", "nil");
    }
}
