package dev.binnacle.checker.model;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The specifications that the checker has, and how to infer one from a history. */
public final class Specifications {
    private Specifications() {}

    /** Returns all specifications. Objects that have a value start with {@code initial}. */
    public static List<Specification<?>> all(Object initial) {
        return List.of(
                new CasRegister("register", initial),
                new CasRegister(initial),
                new VersionedRegister(),
                new KeyValueModel(KeyValueModel.text(initial)),
                new MultiRegister(initial),
                new ListAppend(),
                new SetModel(),
                new Counter(initial instanceof Long number ? number : Long.valueOf(0)),
                new FifoQueue(),
                new UnorderedQueue(),
                new LifoStack(),
                new Mutex(),
                new FencedLock(),
                new LeaseTable());
    }

    /**
     * Returns the specification with the name.
     *
     * @throws IllegalArgumentException if there is none, or if the object has no initial value; the message names the
     *     remedy
     */
    public static Specification<?> named(String name, Object initial) {
        Object canonical = Values.canonical(initial);
        for (Specification<?> specification : all(canonical)) {
            if (specification.name().equals(name)) {
                boolean hasValue =
                        WITH_INITIAL_VALUE.contains(name) && (canonical instanceof Long || !name.equals("counter"));
                if (canonical != Nil.NIL && !hasValue) {
                    throw new IllegalArgumentException("the model " + name + " cannot start with the value " + initial
                            + "; leave out the initial value");
                }
                return specification;
            }
        }
        throw new IllegalArgumentException("no model '" + name + "'; --models lists them");
    }

    private static final List<String> WITH_INITIAL_VALUE =
            List.of("register", "cas-register", "key-value", "multi-register", "counter");

    /**
     * Returns the name of the specification or workload that the format or the functions of a history imply.
     *
     * @throws IllegalArgumentException if they imply none
     */
    public static String infer(History history) {
        if (!history.source().model().isEmpty()) {
            return history.source().model();
        }
        Set<String> functions = new HashSet<>();
        for (Shape shape : history.shapes()) {
            functions.add(shape.function());
        }
        if (functions.isEmpty()) {
            return "register";
        }
        if (functions.contains("poll") && functions.contains("send")) {
            return "kafka";
        }
        if (functions.contains("txn")) {
            return hasAppend(history.shapes()) ? "list-append" : "multi-register";
        }
        for (Hint hint : HINTS) {
            if (hint.functions.containsAll(functions)
                    && (functions.contains(hint.requiredFunction) || hint.requiredFunction.isEmpty())) {
                return hint.model;
            }
        }
        if (functions.contains("add")) {
            return readsNumbers(history.shapes()) ? "counter" : "set";
        }
        throw new IllegalArgumentException(
                "cannot infer the model from the functions " + functions + "; select it with --model");
    }

    private record Hint(String model, String requiredFunction, Set<String> functions) {}

    private static final List<Hint> HINTS = List.of(
            new Hint("cas-register", "", Set.of("read", "write", "cas")),
            new Hint("key-value", "", Set.of("get", "put", "append")),
            new Hint("queue", "", Set.of("enqueue", "dequeue", "drain")),
            new Hint("broker-queue", "receive", Set.of("send", "receive", "ack", "drain", "drained")),
            new Hint("broker-log", "fetch", Set.of("send", "fetch", "drained")),
            new Hint("stack", "", Set.of("push", "pop")),
            new Hint("fenced-lock", "write", Set.of("acquire", "release", "expire", "write")),
            new Hint("mutex", "", Set.of("acquire", "release", "lock", "unlock")),
            new Hint("lease", "grant", Set.of("grant", "revoke", "expire", "keepalive", "alive")),
            new Hint("counter", "", Set.of("increment", "decrement", "inc", "dec", "read")),
            new Hint("set", "contains", Set.of("add", "remove", "contains", "read")),
            new Hint("set-full", "broadcast", Set.of("broadcast", "read")),
            new Hint("bank", "transfer", Set.of("read", "transfer")),
            new Hint("causal", "read-init", Set.of("read-init", "read", "write")));

    private static boolean hasAppend(List<Shape> shapes) {
        for (Shape shape : shapes) {
            if (shape.argument() instanceof List<?> steps) {
                for (Object step : steps) {
                    if (step instanceof List<?> parts
                            && !parts.isEmpty()
                            && parts.get(0).toString().equalsIgnoreCase("append")) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean readsNumbers(List<Shape> shapes) {
        for (Shape shape : shapes) {
            if (shape.function().equals("read") && shape.result() != Nil.NIL) {
                return shape.result() instanceof Long;
            }
        }
        return false;
    }
}
