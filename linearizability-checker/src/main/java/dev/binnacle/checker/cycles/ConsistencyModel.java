package dev.binnacle.checker.cycles;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Consistency models of transactions, from weak to strong, after Adya, Cerone and Gotsman, Daudjee, and Elle. A model
 * forbids its own anomalies and those of all models that it implies.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of and Set.of create immutable collections
public enum ConsistencyModel {
    READ_UNCOMMITTED(List.of(), "G0", "duplicate-elements", "garbage-read"),
    READ_COMMITTED(List.of(READ_UNCOMMITTED), "G1a", "G1b", "G1c", "future-read", "incompatible-order"),
    MONOTONIC_ATOMIC_VIEW(List.of(READ_COMMITTED), AtomicVisibility.VANISHED),
    READ_ATOMIC(List.of(MONOTONIC_ATOMIC_VIEW), "internal", AtomicVisibility.FRACTURED_READ),
    CURSOR_STABILITY(List.of(READ_COMMITTED), "lost-update"),
    CONSISTENT_VIEW(List.of(CURSOR_STABILITY), "G-single"),
    REPEATABLE_READ(List.of(CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW), "G-single", "G-nonadjacent", "G2-item"),
    PARALLEL_SNAPSHOT_ISOLATION(List.of(READ_ATOMIC, CONSISTENT_VIEW)),
    SNAPSHOT_ISOLATION(List.of(PARALLEL_SNAPSHOT_ISOLATION), "G-nonadjacent"),
    SERIALIZABLE(List.of(REPEATABLE_READ, SNAPSHOT_ISOLATION)),
    STRONG_SESSION_READ_COMMITTED(List.of(READ_COMMITTED), "G0-process", "G1c-process"),
    STRONG_READ_COMMITTED(List.of(STRONG_SESSION_READ_COMMITTED), "G0-realtime", "G1c-realtime"),
    STRONG_SESSION_READ_ATOMIC(List.of(READ_ATOMIC, STRONG_SESSION_READ_COMMITTED), SessionVisibility.VIOLATION),
    CAUSAL(List.of(STRONG_SESSION_READ_ATOMIC), CausalVisibility.VIOLATION),
    STRONG_SESSION_SNAPSHOT_ISOLATION(List.of(SNAPSHOT_ISOLATION, CAUSAL), "G-single-process", "G-nonadjacent-process"),
    STRONG_SNAPSHOT_ISOLATION(
            List.of(STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_READ_COMMITTED),
            "G-single-realtime",
            "G-nonadjacent-realtime"),
    STRONG_SESSION_SERIALIZABLE(List.of(SERIALIZABLE, STRONG_SESSION_SNAPSHOT_ISOLATION), "G2-item-process"),
    STRICT_SERIALIZABLE(List.of(STRONG_SESSION_SERIALIZABLE, STRONG_SNAPSHOT_ISOLATION), "G2-item-realtime");

    private final List<ConsistencyModel> implied;
    private final Set<String> forbidden;

    ConsistencyModel(List<ConsistencyModel> implied, String... forbidden) {
        this.implied = implied;
        this.forbidden = Set.of(forbidden);
    }

    /**
     * Returns the model with the name, strict serializability for an empty one.
     *
     * @throws IllegalArgumentException if there is none; the message lists all names
     */
    public static ConsistencyModel named(String name) {
        String plain = name.strip().toLowerCase(Locale.ROOT).replace('_', '-');
        switch (plain) {
            case "", "strong-serializable", "linearizable", "pl-ss" -> {
                return STRICT_SERIALIZABLE;
            }
            case "causal-consistency", "tcc" -> {
                return CAUSAL;
            }
            case "pl-1" -> {
                return READ_UNCOMMITTED;
            }
            case "pl-2" -> {
                return READ_COMMITTED;
            }
            case "pl-2.99" -> {
                return REPEATABLE_READ;
            }
            case "pl-3" -> {
                return SERIALIZABLE;
            }
            case "pl-si" -> {
                return SNAPSHOT_ISOLATION;
            }
            default -> {}
        }
        List<String> names = new ArrayList<>();
        for (ConsistencyModel model : values()) {
            if (model.toString().equals(plain)) {
                return model;
            }
            names.add(model.toString());
        }
        throw new IllegalArgumentException(
                "no consistency model '" + name + "'; there are " + String.join(", ", names));
    }

    /** Whether one of the anomalies shows that a history does not satisfy the model. */
    public boolean forbidsAny(Collection<String> anomalies) {
        for (String anomaly : anomalies) {
            if (forbidden.contains(anomaly)) {
                return true;
            }
        }
        for (ConsistencyModel weaker : implied) {
            if (weaker.forbidsAny(anomalies)) {
                return true;
            }
        }
        return false;
    }

    /** Whether every history that satisfies this model satisfies the other one too. */
    public boolean implies(ConsistencyModel other) {
        return this == other || implied.stream().anyMatch(weaker -> weaker.implies(other));
    }

    /** Returns the names of the anomalies that the model forbids, sorted. */
    public List<String> forbiddenAnomalies() {
        return Arrays.stream(values())
                .filter(this::implies)
                .flatMap(model -> model.forbidden.stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the weakest models that the anomalies rule out. All stronger ones are ruled out too. */
    public static List<ConsistencyModel> weakestViolated(Collection<String> anomalies) {
        List<ConsistencyModel> violated = new ArrayList<>();
        for (ConsistencyModel model : values()) {
            if (model.forbidsAny(anomalies) && violated.stream().noneMatch(model::implies)) {
                violated.add(model);
            }
        }
        return violated;
    }

    /** Returns the strongest models that the anomalies do not rule out. */
    public static List<ConsistencyModel> strongestSatisfied(Collection<String> anomalies) {
        List<ConsistencyModel> satisfied = new ArrayList<>();
        for (ConsistencyModel model : values()) {
            if (!model.forbidsAny(anomalies)) {
                satisfied.removeIf(model::implies);
                satisfied.add(model);
            }
        }
        return satisfied;
    }

    /** The name as in Elle, for example {@code snapshot-isolation}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
