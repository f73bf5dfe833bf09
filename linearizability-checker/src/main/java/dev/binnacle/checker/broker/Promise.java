package dev.binnacle.checker.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the user has stated about a broker. No promise allows a message that nobody has sent. */
public record Promise(Delivery delivery, Ordering ordering) {
    /** How often a message is delivered. */
    public enum Delivery {
        AT_LEAST_ONCE,
        AT_MOST_ONCE,
        EXACTLY_ONCE
    }

    /** Which messages come in the order of their sending. Only first deliveries count. */
    public enum Ordering {
        NONE(" in any order"),
        PER_SENDER(" in the order of each sender"),
        TOTAL(" in total order");

        private final String phrase;

        Ordering(String phrase) {
            this.phrase = phrase;
        }
    }

    /** Lists what {@link #named} accepts. */
    public static final String NAMES =
            "at-least-once, at-most-once or exactly-once, alone for any order, or followed by ,per-sender or ,total";

    /** Reads a promise as {@link #name} or as {@link #toString} writes it. */
    public static Optional<Promise> named(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT).replace('_', '-').replace(", ", ",");
        List<Promise> all = new ArrayList<>();
        for (Delivery delivery : Delivery.values()) {
            for (Ordering ordering : Ordering.values()) {
                all.add(new Promise(delivery, ordering));
            }
        }
        return all.stream()
                .filter(each -> each.name().equals(plain.replace(",none", ""))
                        || each.toString().equals(plain))
                .findFirst();
    }

    /** As the option {@code --consistency} has it. */
    public String name() {
        return word(delivery) + (ordering == Ordering.NONE ? "" : "," + word(ordering));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean forbidsLoss() {
        return delivery != Delivery.AT_MOST_ONCE;
    }

    boolean forbids(Anomaly anomaly) {
        return switch (anomaly) {
            case LOST -> forbidsLoss();
            case DUPLICATED -> delivery != Delivery.AT_LEAST_ONCE;
            case REORDERED, INVENTED -> true;
        };
    }

    @Override
    public String toString() {
        return word(delivery) + ordering.phrase;
    }
}
