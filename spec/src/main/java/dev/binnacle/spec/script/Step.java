package dev.binnacle.spec.script;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a script, such as {@code deliver m1 m2 vote-request}.
 *
 * @param members the numbers of the members that it names
 * @param words what follows them
 */
public record Step(Verb verb, List<Integer> members, List<String> words) {
    static final int MEMBER_COUNT_MAX = 9;

    private static final String ONE = "MEMBER";
    private static final String TWO = "MEMBER OTHER";
    private static final String MESSAGE = "FROM TO [KIND] [NUMBER]";
    private static final String GROUP = "[MEMBER...]";
    private static final String WRITES = "MEMBER [COUNT]";

    /** The page on scripts explains each. */
    public enum Verb {
        TIMEOUT(ONE),
        DELIVER(MESSAGE),
        REPEAT(MESSAGE),
        DROP(MESSAGE),
        SETTLE(GROUP),
        CLEAR(GROUP),
        DISCONNECT(TWO),
        PROPOSE(ONE),
        READ(ONE),
        CRASH(ONE),
        INTERRUPT(WRITES),
        HOLD(ONE),
        SYNC(WRITES),
        RELEASE(ONE),
        COMPACT(ONE),
        TRANSFER(TWO),
        ADD_VOTER(TWO),
        ADD_LEARNER(TWO),
        PROMOTE(TWO),
        REMOVE(TWO),
        RECOVER(GROUP),
        EXPECT("MEMBER role|term|vote|log|commit|voters|read VALUE...");

        private final String usage;

        Verb(String usage) {
            this.usage = usage;
        }

        String word() {
            return wordOf(this);
        }

        boolean namesMessage() {
            return usage.equals(MESSAGE);
        }

        private String pattern() {
            return switch (usage) {
                case ONE -> " m[1-9]";
                case TWO -> "( m[1-9]){2}";
                case MESSAGE -> "( m[1-9]){2}( [a-z-]+)?( [1-9]\\d{0,5})?";
                case GROUP -> "( m[1-9]){0,9}";
                case WRITES -> " m[1-9]( [1-9]\\d{0,5})?";
                default -> " m[1-9] (role|term|vote|log|commit|voters|read) .+";
            };
        }
    }

    public Step {
        members = List.copyOf(members);
        words = List.copyOf(words);
    }

    public static Step of(Verb verb, Integer... members) {
        return new Step(verb, List.of(members), List.of());
    }

    /** @throws IllegalArgumentException if the line is no step, with the form that it must have */
    static Step parse(String line) {
        List<String> all = List.of(line.split("\\s+", -1));
        Verb verb = Stream.of(Verb.values())
                .filter(each -> each.word().equals(all.get(0)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no step '" + all.get(0) + "'; the steps are "
                        + Stream.of(Verb.values()).map(Verb::word).collect(Collectors.joining(", "))));
        if (!String.join(" ", all).matches(verb.word() + verb.pattern())) {
            throw new IllegalArgumentException("'" + line + "' does not have the form '" + verb.word() + " "
                    + verb.usage + "'; members are called m1 to m9");
        }
        List<Integer> members = all.stream()
                .skip(1)
                .takeWhile(word -> word.matches("m[1-9]"))
                .map(word -> word.charAt(1) - '0')
                .toList();
        return new Step(verb, members, all.subList(1 + members.size(), all.size()));
    }

    public static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    int member() {
        return members.get(0);
    }

    /** The member that acts in this step of one member or one message. */
    int actor() {
        return verb.namesMessage() ? other() : member();
    }

    int other() {
        return members.get(1);
    }

    /** The kind of the message; empty for any. */
    String kind() {
        return words.isEmpty() || Character.isDigit(words.get(0).charAt(0)) ? "" : words.get(0);
    }

    /** The number at the end of the line. */
    public int numberOr(int absent) {
        return words.size() > (kind().isEmpty() ? 0 : 1) ? Integer.parseInt(words.getLast()) : absent;
    }

    @Override
    public String toString() {
        var line = new StringJoiner(" ").add(verb.word());
        members.forEach(member -> line.add("m" + member));
        words.forEach(line::add);
        return line.toString();
    }
}
