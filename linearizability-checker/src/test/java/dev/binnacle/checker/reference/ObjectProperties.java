package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** Histories of every object get the verdict of the reference, in every format. */
class ObjectProperties {
    static final Map<String, List<String>> FUNCTIONS = new TreeMap<>(Map.of(
            "register", List.of("read", "write"),
            "cas-register", List.of("read", "write", "cas"),
            "key-value", List.of("get", "get", "put", "append"),
            "set", List.of("add", "add", "remove", "contains", "read"),
            "counter", List.of("add", "increment", "decrement", "read", "read"),
            "queue", List.of("enqueue", "enqueue", "enqueue", "dequeue", "dequeue", "drain"),
            "unordered-queue", List.of("enqueue", "enqueue", "enqueue", "dequeue", "dequeue", "drain"),
            "mutex", List.of("acquire", "release"),
            "fenced-lock", List.of("acquire", "release", "write"),
            "lease", List.of("grant", "revoke", "keepalive", "alive")));

    private static final String VERSIONED = "versioned-register";

    static final List<String> MODELS =
            Stream.concat(FUNCTIONS.keySet().stream(), Stream.of(VERSIONED)).toList();

    @Property(tries = 1)
    void small_histories_agree_with_the_reference(@ForAll Random random) {
        for (String model : MODELS) {
            Agreement agreement = new Agreement(model);
            while (agreement.isOpen()) {
                compare(random, model, agreement);
            }
            agreement.requireBothVerdicts();
        }
    }

    private static void compare(Random random, String model, Agreement agreement) {
        FileFormat format = FileFormat.random(random);
        CheckOptions options = CheckOptions.defaults().withModel(model);
        Object initial = SequentialObjects.initial(model);
        if (List.of("register", "cas-register", "counter").contains(model) && random.nextInt(4) == 0) {
            initial = 1L;
            options = options.withInitial(1L);
        }
        List<Call> calls = generate(random, model, initial, format);
        options = initial == null ? options : options.withReadsOfNilCounted();
        agreement.expect(
                LinearizabilityReference.isLinearizable(model, initial, calls),
                withEmptyAsNil(random, calls),
                format,
                options);
    }

    @Property(tries = 1)
    void sequential_consistency_of_registers_agrees_with_the_reference(@ForAll Random random) {
        Agreement agreement = new Agreement("sequential");
        CheckOptions options = CheckOptions.defaults()
                .withModel("cas-register")
                .withConsistency("sequential")
                .withReadsOfNilCounted();
        while (agreement.isOpen()) {
            FileFormat format = FileFormat.random(random);
            List<Call> calls = generate(random, "cas-register", null, format);
            agreement.expect(SequentialReference.isSequential(calls), calls, format, options);
        }
        agreement.requireBothVerdicts();
    }

    /** A database returns nil for a set or a counter that was never written. */
    private static List<Call> withEmptyAsNil(Random random, List<Call> calls) {
        return calls.stream()
                .map(call -> call.f().equals("read")
                                && (Set.of().equals(call.result())
                                        || Long.valueOf(0).equals(call.result()))
                                && random.nextBoolean()
                        ? new Call(call.interval(), call.key(), "read", null, null, "ok")
                        : call)
                .toList();
    }

    /** Runs the object itself, but some operations see an old state, and some lose their effect. */
    static List<Call> generate(Random random, String model, @Nullable Object initial, FileFormat format) {
        Recorder recorder = new Recorder(random);
        Map<String, List<Object>> states = new HashMap<>();
        for (int count = 2 + random.nextInt(7); count > 0; count--) {
            Object key = recorder.key();
            List<Object> past =
                    states.computeIfAbsent("" + key, each -> new ArrayList<>(Collections.singleton(initial)));
            Object state = past.get(random.nextInt(4) == 0 ? random.nextInt(past.size()) : past.size() - 1);
            String f = recorder.pick(
                    Objects.requireNonNull(FUNCTIONS.get(model.equals(VERSIONED) ? "cas-register" : model))
                            .toArray(String[]::new));
            Object plain = argument(recorder, model, f);
            Object argument = model.equals(VERSIONED) && plain != null ? Arrays.asList(null, plain) : plain;
            List<SequentialObjects.Effect> effects = f.equals("drain")
                    ? List.of(new SequentialObjects.Effect(List.of(), state))
                    : SequentialObjects.run(model, state, f, argument);
            String outcome = effects.isEmpty() ? "fail" : recorder.outcome();
            Object result = null;
            if (!effects.isEmpty()) {
                SequentialObjects.Effect effect = effects.get(random.nextInt(Math.min(2, effects.size())));
                result = effect.result();
                if (random.nextInt(10) < (outcome.equals("ok") ? 9 : outcome.equals("info") ? 5 : 1)) {
                    past.add(effect.state());
                }
            }
            if (SequentialObjects.REFUSED.equals(result) && outcome.equals("ok")) {
                outcome = format.hasRefusal(f) ? "refused" : "fail";
            }
            recorder.add(key, f, argument, result, outcome);
        }
        return recorder.calls();
    }

    private static @Nullable Object argument(Recorder recorder, String model, String f) {
        Long number = recorder.pick(1L, 2L, 13L);
        return switch (f) {
            case "write", "add", "remove", "contains", "enqueue" -> number;
            case "put", "append" -> recorder.pick("A", "B", "AB");
            case "cas" -> List.of(number, recorder.pick(1L, 2L, 13L));
            case "release" -> model.equals("mutex") ? null : number;
            default -> null;
        };
    }
}
