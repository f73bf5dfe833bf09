package dev.binnacle.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One flag of a member.
 *
 * @param kind how its value is written
 * @param choices allowed values of a {@link Kind#CHOICE}
 * @param defaultValue default, in the flag's own notation
 * @param group heading in the help or {@link #NO_EFFECT}; for a {@link Kind#ALIAS} the flag that
 *     it sets, or {@code feature-gates=NAME}
 * @param help description, or the reason why the flag has no effect
 * @param traits the words after the kind
 */
record Flag(
        String name,
        Kind kind,
        List<String> choices,
        String defaultValue,
        String group,
        String help,
        List<Trait> traits) {
    static final String NO_EFFECT = "no effect";
    private static final String GATE_PREFIX = "feature-gates=";

    /** How a value is written. */
    enum Kind {
        TEXT,
        BOOL,
        INT,
        SIZE,
        DURATION,
        URLS,
        LIST,
        CHOICE,
        /** With or without a value, which is ignored. */
        ANYTHING,
        ALIAS
    }

    enum Trait {
        /** Its text holds no secret. */
        SHOWN,
        /** It asks for TLS, logins or encryption, so it is never ignored. */
        PROTECTS
    }

    /** Parses a line of {@code flags.txt}: name | kind | default | group | help. */
    static Flag parse(String line) {
        String[] cells = line.split("\\|", -1);
        List<String> words = List.of(cells[1].trim().split(" ", -1));
        String[] kind = words.get(0).split(":", 2);
        List<Trait> traits = new ArrayList<>();
        for (String word : words.subList(1, words.size())) {
            traits.add(Trait.valueOf(word.toUpperCase(Locale.ROOT)));
        }
        List<String> choices = kind.length == 1 ? List.of() : List.of(kind[1].split(",", -1));
        return new Flag(
                cells[0].trim(),
                Kind.valueOf(kind[0].toUpperCase(Locale.ROOT)),
                choices,
                cells[2].trim(),
                cells[3].trim(),
                cells[4].trim(),
                List.copyOf(traits));
    }

    /** Whether an output may have its value. Free text is secret, unless the table says otherwise. */
    boolean isShown() {
        Flag flag = resolved();
        boolean isFreeText = flag.kind == Kind.TEXT || flag.kind == Kind.LIST || flag.kind == Kind.ANYTHING;
        return !isFreeText || flag.traits.contains(Trait.SHOWN);
    }

    /** What an output may say of this value. */
    String shown(String value) {
        return isShown() ? value : "...";
    }

    /** Whether both values say the same. */
    boolean isSame(String one, String other) {
        return kind == Kind.BOOL ? FlagValues.parseBool(one).equals(FlagValues.parseBool(other)) : one.equals(other);
    }

    boolean protects() {
        return traits.contains(Trait.PROTECTS);
    }

    /** Name of the environment variable that sets this flag. */
    String environmentVariable() {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    boolean hasNoEffect() {
        return group.equals(NO_EFFECT);
    }

    /** Whether the flag alone means true. */
    boolean isBoolean() {
        return resolved().kind == Kind.BOOL || resolved().isAlias();
    }

    boolean isAlias() {
        return kind == Kind.ALIAS;
    }

    /** The flag that decides how the value is written: that behind an alias, or this one. */
    Flag resolved() {
        return isAlias() && !isGateAlias() ? FlagTable.FLAGS.get(group) : this;
    }

    private boolean isGateAlias() {
        return group.startsWith(GATE_PREFIX);
    }

    /** Sets what this alias stands for, unless it is given, too. */
    void applyAlias(String value, Map<String, String> values) {
        if (isGateAlias()) {
            String gate = group.substring(GATE_PREFIX.length()) + "=" + value;
            values.merge("feature-gates", gate, (given, old) -> old + "," + given);
        } else {
            values.putIfAbsent(group, value);
        }
    }

    /** Whether the help lists it. */
    boolean isListed() {
        return !hasNoEffect() && !isAlias();
    }

    /** Whether an empty value counts as not given. Other kinds need a value. */
    boolean mayBeEmpty() {
        return kind == Kind.TEXT || kind == Kind.URLS || kind == Kind.LIST;
    }
}
