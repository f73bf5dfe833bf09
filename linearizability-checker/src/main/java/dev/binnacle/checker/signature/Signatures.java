package dev.binnacle.checker.signature;

import static dev.binnacle.checker.signature.ValueShape.ACKNOWLEDGEMENT;
import static dev.binnacle.checker.signature.ValueShape.ANY_ACKNOWLEDGEMENT;
import static dev.binnacle.checker.signature.ValueShape.BALANCES;
import static dev.binnacle.checker.signature.ValueShape.BOOLEAN;
import static dev.binnacle.checker.signature.ValueShape.CHANGE;
import static dev.binnacle.checker.signature.ValueShape.COLLECTION;
import static dev.binnacle.checker.signature.ValueShape.ELEMENT;
import static dev.binnacle.checker.signature.ValueShape.LIST_STEPS;
import static dev.binnacle.checker.signature.ValueShape.LOG_ENTRIES;
import static dev.binnacle.checker.signature.ValueShape.NONE;
import static dev.binnacle.checker.signature.ValueShape.NUMBER;
import static dev.binnacle.checker.signature.ValueShape.NUMBER_OR_NIL;
import static dev.binnacle.checker.signature.ValueShape.POLLS;
import static dev.binnacle.checker.signature.ValueShape.REGISTER_STEPS;
import static dev.binnacle.checker.signature.ValueShape.REGISTER_VALUES;
import static dev.binnacle.checker.signature.ValueShape.SCALAR;
import static dev.binnacle.checker.signature.ValueShape.SENDS;
import static dev.binnacle.checker.signature.ValueShape.SENDS_WITH_OFFSETS;
import static dev.binnacle.checker.signature.ValueShape.SUCCESS;
import static dev.binnacle.checker.signature.ValueShape.TOKEN;
import static dev.binnacle.checker.signature.ValueShape.UNUSED;
import static dev.binnacle.checker.signature.ValueShape.VALUE;
import static dev.binnacle.checker.signature.ValueShape.VERSIONED_CHANGE;
import static dev.binnacle.checker.signature.ValueShape.VERSIONED_OR_NIL;
import static dev.binnacle.checker.signature.ValueShape.VERSIONED_VALUE;

import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import java.util.List;

/** The signature of each built-in model and workload. */
public final class Signatures {
    private static final List<String> NAMES = List.of(
            "register",
            "cas-register",
            "versioned-register",
            "key-value",
            "multi-register",
            "list-append",
            "set",
            "counter",
            "queue",
            "unordered-queue",
            "stack",
            "mutex",
            "fenced-lock",
            "lease",
            "bank",
            "long-fork",
            "set-full",
            "eventual-counter",
            "monotonic",
            "causal",
            "total-queue",
            "broker-queue",
            "broker-log",
            "kafka");

    private Signatures() {}

    public static List<String> names() {
        return NAMES;
    }

    /** @throws IllegalArgumentException if there is no such model or workload */
    public static Signature of(String name) {
        List<Signature.Entry> functions = switch (name) {
            case "register", "cas-register" ->
                List.of(
                        entry("read get r", NONE, VALUE),
                        entry("write put w", VALUE, ACKNOWLEDGEMENT),
                        entry("cas compare-and-set", CHANGE, SUCCESS));
            case "versioned-register" ->
                List.of(
                        entry("read", VERSIONED_OR_NIL, VERSIONED_OR_NIL),
                        entry("write", VERSIONED_VALUE, VERSIONED_VALUE),
                        entry("cas", VERSIONED_CHANGE, VERSIONED_CHANGE));
            case "key-value" ->
                List.of(
                        entry("get", NONE, VALUE),
                        entry("put", VALUE, ACKNOWLEDGEMENT),
                        entry("append", SCALAR, ACKNOWLEDGEMENT));
            case "multi-register", "long-fork" -> List.of(entry("txn read write", REGISTER_STEPS, REGISTER_STEPS));
            case "list-append" -> List.of(entry("txn", LIST_STEPS, LIST_STEPS));
            case "set" ->
                List.of(
                        entry("add remove", VALUE, ANY_ACKNOWLEDGEMENT),
                        entry("contains", VALUE, BOOLEAN),
                        entry("read", NONE, COLLECTION));
            case "counter", "eventual-counter" ->
                List.of(
                        entry("add", NUMBER, ACKNOWLEDGEMENT),
                        entry("increment inc decrement dec", NUMBER_OR_NIL, ACKNOWLEDGEMENT),
                        entry("read", NONE, NUMBER_OR_NIL));
            case "queue", "unordered-queue" ->
                List.of(
                        entry("enqueue", ELEMENT, ACKNOWLEDGEMENT),
                        entry("dequeue", NONE, VALUE),
                        entry("drain", NONE, COLLECTION));
            case "stack" -> List.of(entry("push", ELEMENT, ACKNOWLEDGEMENT), entry("pop", NONE, VALUE));
            case "mutex" -> List.of(entry("acquire lock release unlock", UNUSED, ACKNOWLEDGEMENT));
            case "fenced-lock" ->
                List.of(entry("acquire", UNUSED, TOKEN), entry("release expire write", TOKEN, ACKNOWLEDGEMENT));
            case "lease" ->
                List.of(
                        entry("grant keepalive revoke expire", UNUSED, ACKNOWLEDGEMENT),
                        entry("alive", UNUSED, BOOLEAN));
            case "bank" -> List.of(entry("read", UNUSED, BALANCES), entry("transfer", VALUE, ACKNOWLEDGEMENT));
            case "set-full" ->
                List.of(entry("add broadcast", VALUE, ANY_ACKNOWLEDGEMENT), entry("read", NONE, COLLECTION));
            case "monotonic" ->
                List.of(
                        entry("read r get increment inc txn", UNUSED, REGISTER_VALUES),
                        entry("add write w put", VALUE, ACKNOWLEDGEMENT));
            case "causal" -> List.of(entry("read read-init r", NONE, VALUE), entry("write w", VALUE, ACKNOWLEDGEMENT));
            default -> ofBroker(name);
        };
        return new Signature(name, (Workload.exists(name) ? "the workload " : "the model ") + name, functions);
    }

    private static List<Signature.Entry> ofBroker(String name) {
        return switch (name) {
            case "total-queue" -> of("queue").functions();
            case "broker-queue" ->
                List.of(
                        entry("send enqueue", ELEMENT, UNUSED),
                        entry("receive dequeue", NONE, VALUE),
                        entry("ack", ELEMENT, ACKNOWLEDGEMENT),
                        entry("drain", NONE, COLLECTION),
                        entry("drained", UNUSED, UNUSED));
            case "broker-log" ->
                List.of(
                        entry("send", ELEMENT, NUMBER_OR_NIL),
                        entry("fetch", NUMBER, LOG_ENTRIES),
                        entry("drained", UNUSED, UNUSED));
            case "kafka" ->
                List.of(
                        entry("send", SENDS, SENDS_WITH_OFFSETS),
                        entry("poll", UNUSED, POLLS),
                        entry("assign subscribe crash debug-topic-partitions", UNUSED, UNUSED));
            default -> throw new IllegalArgumentException("no model '" + name + "'; --models lists them");
        };
    }

    /** Returns the names of the models and workloads that take all operations of the history. */
    public static List<String> fitting(History history, Object initial) {
        return NAMES.stream()
                .filter(name -> of(name).findMisfit(history, initial).isEmpty())
                .toList();
    }

    private static Signature.Entry entry(String names, ValueShape argument, ValueShape result) {
        return new Signature.Entry(List.of(names.split(" ", -1)), argument, result);
    }
}
