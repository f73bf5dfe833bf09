package dev.binnacle.simulation.story;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an operator does to a cluster, step by step. Its text is the steps with semicolons between them, such as {@code
 * found 3 auto; snapshot; write; stop; back 00 00 --; run 12}. A member is a digit. The end is the same in all stories:
 * all members run, and the operator applies the manual's remedy to those that wait.
 */
public record Story(List<Step> steps) {
    public enum Verb {
        /** {@code found COUNT STATE [compacting]}: founds a cluster with this {@code --initial-cluster-state}. */
        FOUND,
        /** Adds a member, and starts it. */
        GROW,
        /** {@code remove MEMBER}. */
        REMOVE,
        /** Clients write twenty keys. */
        WRITE,
        /** {@code tail MEMBER}: it becomes the leader, is cut off until the next {@link #STOP}, and appends writes. */
        TAIL,
        /** Takes a snapshot of each volume. The moments count from 0. */
        SNAPSHOT,
        /** All members lose power. */
        STOP,
        /** {@code run MEMBERS}: only these run, and a client writes and reads at each of them for a while. */
        RUN,
        /** As {@link #RUN}, but each of them must serve. */
        SERVE,
        /** As {@link #RUN}, but without a client, and for longer than any member counts as newly founded. */
        IDLE,
        /** {@code restart MEMBER}, and then as {@link #RUN}. */
        RESTART,
        /**
         * {@code back 00 01 --}: for each member, the moments from which its log and its database return.
         * The last two moments are also called y and z.
         */
        BACK,
        /** {@code restore re- [for-clients]}: each member is restored from the moment 0, emptied, or left alone. */
        RESTORE,
        /** {@code empty MEMBERS}: they lose both volumes. */
        EMPTY,
        /** {@code forget MEMBERS}: they lose the file with the marks of their compacted entries. */
        FORGET,
        /** {@code rescue MEMBER}: all get the flag that names this survivor and the present time. It stays. */
        RESCUE,
        /** The operator takes the flag of the rescue away. */
        UNFLAG,
        /** The flag of the last rescue returns, as with an earlier version of the configuration. */
        REFLAG,
        /** {@code clock MEMBER HOURS}: the member stops, and its clock is wrong by so many hours from now on. */
        CLOCK
    }

    public record Step(Verb verb, List<String> words) {
        public String word(int position) {
            return position < words.size() ? words.get(position) : "";
        }

        /** The members that the first word names. */
        public List<Integer> members() {
            return word(0).chars().mapToObj(digit -> digit - '0').toList();
        }

        @Override
        public String toString() {
            return (verb.name().toLowerCase(Locale.ROOT) + " " + String.join(" ", words)).strip();
        }
    }

    public Story {
        steps = List.copyOf(steps);
        if (steps.get(0).verb != Verb.FOUND) {
            throw new IllegalArgumentException("a story begins with the step found, and not with " + steps.get(0));
        }
    }

    public static Story parse(String text) {
        return new Story(Stream.of(text.split(";", -1))
                .filter(step -> !step.isBlank())
                .map(step -> List.of(step.strip().split("\\s+", -1)))
                .map(words ->
                        new Step(Verb.valueOf(words.get(0).toUpperCase(Locale.ROOT)), words.subList(1, words.size())))
                .toList());
    }

    public int founderCount() {
        return Integer.parseInt(steps.get(0).word(0));
    }

    public String state() {
        return steps.get(0).word(1);
    }

    public boolean compacts() {
        return steps.get(0).word(2).equals("compacting");
    }

    public boolean has(Verb... verbs) {
        return steps.stream().anyMatch(step -> List.of(verbs).contains(step.verb));
    }

    /** Whether the log and the database of a member return from different moments. */
    public boolean mixesMoments() {
        return steps.stream()
                .filter(step -> step.verb == Verb.BACK)
                .flatMap(step -> step.words.stream())
                .anyMatch(moments -> moments.charAt(0) != moments.charAt(1));
    }

    /** Whether disks go back while other members keep running. */
    public boolean runsThroughEvent() {
        return IntStream.range(1, steps.size())
                .anyMatch(i -> steps.get(i).verb == Verb.BACK && steps.get(i - 1).verb != Verb.STOP);
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }
}
