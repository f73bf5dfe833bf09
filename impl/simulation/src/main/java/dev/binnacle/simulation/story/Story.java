package dev.binnacle.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a cluster came to be, what an operator then does to it, and how that ends. The {@link #text} of a story is its
 * steps with semicolons between them, such as {@code found 3 auto restored; snapshot; write; stop; back 00 00 --; run
 * 12; expect service}. A member is a digit. After the last step all members run, and the operator carries out the
 * remedy that a waiting member names. {@link #toString} tells the story in sentences.
 */
public record Story(List<Step> steps) {
    public enum Verb {
        /**
         * {@code found COUNT STATE [compacting] [ORIGIN...]}: a cluster of so many members comes to be, with this
         * {@code --initial-cluster-state}. Without an {@link Origin}, all members found it together.
         */
        FOUND,
        /** {@code grow [existing]}: adds a member, and starts it. It has the state existing unless all have auto. */
        GROW,
        /** {@code remove MEMBER}. */
        REMOVE,
        /**
         * {@code unlist MEMBER}: the removed member stops for good, and is left out of each {@code --initial-cluster}.
         */
        UNLIST,
        /** {@code list MEMBERS alone|all}: their {@code --initial-cluster} has only themselves, or all members. */
        LIST,
        /** {@code replace MEMBER}: it is removed and emptied, and is added again. */
        REPLACE,
        /** Clients write twenty keys, or as many as a word says. */
        WRITE,
        /** {@code tail MEMBER}: it becomes the leader, is cut off until the next {@link #STOP}, and appends writes. */
        TAIL,
        /** Takes a snapshot of each volume. The moments count from 0, which is the first one after the origin. */
        SNAPSHOT,
        /** All members lose power. */
        STOP,
        /** {@code run MEMBERS}: only these run, and a client writes and reads at each of them for a while. */
        RUN,
        /** As {@link #RUN}, but each of them must serve. */
        SERVE,
        /** As {@link #RUN}, but without a client, and for longer than any member counts as newly founded. */
        IDLE,
        /** A client reads without a quorum at each member that accepts calls, and must not find the store empty. */
        PEEK,
        /** At each running member, a client resumes its watch after the highest revision that it has ever seen. */
        WATCH,
        /** {@code restart MEMBER}, and then as {@link #RUN}. */
        RESTART,
        /**
         * {@code back 00 01 --}: for each member, the moments from which its log and its database return.
         * The last two moments are also called y and z.
         */
        BACK,
        /**
         * {@code restore rue- [for-clients] [keeping-flags] [for-good]}: each member is restored from the moment 0 by
         * binnacle restore or by etcdutl, or is emptied, or is left alone. As the manual says, its {@code
         * --initial-cluster} then lists all members, unless the operator keeps the flags. The letter d stands for a
         * restore that gets only the data dir, and o for one that names only this member. A restore for good gives up
         * the later writes of the members that are left alone, even if these are a majority.
         */
        RESTORE,
        /** All members lose their volumes, and get the flag that restores the moment 0. It stays. */
        INITIAL_RESTORE,
        /** The stopped members have the files that the move from etcd writes. */
        MOVE,
        /** {@code empty MEMBERS}: they lose both volumes. */
        EMPTY,
        /** {@code forget MEMBERS}: they lose the file with the marks of their compacted entries. */
        FORGET,
        /** {@code rescue MEMBER}: all get the flag that names this survivor and the present time. It stays. */
        RESCUE,
        /** {@code force MEMBER}: it stops, and gets {@code --force-new-cluster}, which the operator forgets. */
        FORCE,
        /** {@code isolate MEMBER}: the other machines are gone, and it continues with {@code --force-new-cluster}. */
        ISOLATE,
        /** From now on all members have a continuous backup, which shows a cluster with the keys so far. */
        BACK_UP,
        /** The operator takes the flag of the rescue away. */
        UNFLAG,
        /** The flag of the last rescue returns, as with an earlier version of the configuration. */
        REFLAG,
        /** {@code clock MEMBER HOURS}: the member stops, and its clock is wrong by so many hours from now on. */
        CLOCK,
        /**
         * {@code expect service}, or {@code expect MEMBERS CAUSE} for each {@link Cause}: in the end these members
         * wait, and all others serve. Each listed story says that. Without this step, any cause passes that can be
         * true.
         */
        EXPECT,
        /** Another ending follows. This is only for a story whose end a race between members decides. */
        OR
    }

    public record Step(Verb verb, List<String> words) {
        public String word(int position) {
            return position < words.size() ? words.get(position) : "";
        }

        /** The members that the first word names. */
        public List<Integer> members() {
            return word(0).chars().mapToObj(digit -> digit - '0').toList();
        }

        boolean has(String word) {
            return words.contains(word);
        }

        @Override
        public String toString() {
            return (wordOf(verb) + " " + String.join(" ", words)).strip();
        }
    }

    public Story {
        steps = List.copyOf(steps);
        if (steps.isEmpty() || steps.get(0).verb != Verb.FOUND) {
            throw new IllegalArgumentException(
                    "a story begins with the step found, but this one has the steps " + steps);
        }
    }

    public static Story parse(String text) {
        return new Story(stepsOf(text));
    }

    static List<Step> stepsOf(String text) {
        return Stream.of(text.split(";", -1))
                .filter(step -> !step.isBlank())
                .map(step -> List.of(step.strip().split("\\s+", -1)))
                .map(words -> new Step(constantOf(Verb.class, words.get(0)), words.subList(1, words.size())))
                .toList();
    }

    static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static <E extends Enum<E>> E constantOf(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** How many members the cluster has after its origin. */
    public int memberCount() {
        return Integer.parseInt(steps.get(0).word(0));
    }

    public String state() {
        return steps.get(0).word(1);
    }

    public boolean compacts() {
        return steps.get(0).has("compacting");
    }

    List<Origin> origins() {
        return steps.get(0).words.stream()
                .skip(compacts() ? 3 : 2)
                .map(word -> constantOf(Origin.class, word))
                .toList();
    }

    int founderCount() {
        return origins().contains(Origin.GROWN) ? 1 : memberCount();
    }

    public boolean has(Verb... verbs) {
        return steps.stream().anyMatch(step -> List.of(verbs).contains(step.verb));
    }

    /**
     * The endings that the story allows. Each says why the members wait that do not serve. There is none if the story
     * does not say how it ends.
     */
    List<SortedMap<Integer, Cause>> endings() {
        List<SortedMap<Integer, Cause>> endings = new ArrayList<>();
        for (Step step : steps) {
            if (step.verb == Verb.OR || (step.verb == Verb.EXPECT && endings.isEmpty())) {
                endings.add(new TreeMap<>());
            }
            if (step.verb == Verb.EXPECT && !step.has("service")) {
                Cause cause = constantOf(Cause.class, step.word(1));
                step.members().forEach(member -> endings.getLast().put(member, cause));
            }
        }
        return endings;
    }

    /** The story without what it says about its end. */
    Story events() {
        return new Story(
                steps.stream().takeWhile(step -> step.verb != Verb.EXPECT).toList());
    }

    /** The short form, which {@link #parse} reads. */
    public String text() {
        return steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }

    @Override
    public String toString() {
        return StorySentences.of(this);
    }
}
