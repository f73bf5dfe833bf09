package dev.binnacle.simulation.story;

import dev.binnacle.simulation.story.Story.Verb;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The reasons for which a member may wait at the end of a story. Any other reason breaks ServesOrSaysWhy. */
enum Cause {
    DIVERGED(
            "its log has diverged from that of another member",
            "gone back in time.*start it with an empty data dir.*continue with one survivor",
            Verb.BACK,
            Verb.FORGET),
    OUTGROWN(
            "its cluster has outgrown its data",
            "gone back in time.*has stopped serving. Start it with an empty data dir",
            Verb.BACK),
    OWN_CLUSTER(
            "it has data in a cluster of its own, beside the one to which it should belong",
            "has data in a cluster of its own.*start it with an empty data dir",
            Verb.BACK,
            Verb.EMPTY,
            Verb.RESTORE,
            Verb.FORCE),
    REPLACED(
            "a store that is in use has replaced its cluster",
            "has replaced the cluster of this member.*may have writes that the new store lacks.*empty data dir",
            Verb.RESTORE,
            Verb.RESCUE),
    DATA_WAITS(
            "it is empty, and a member waits that may have data",
            "waits, and may have the data of one",
            Verb.EMPTY,
            Verb.RESTORE),
    BACKUP("it is empty, and its backup shows a cluster", "holds the data of a cluster", Verb.BACK_UP),
    REFUSED(
            "it and another member refuse each other",
            "is refused, because.*Restore the same backup on every member.*or start those",
            Verb.RESTORE,
            Verb.EMPTY),
    NO_MAJORITY(
            "it has lost its data, and no majority can send the data again",
            "has lost its data; it waits for a majority",
            Verb.BACK,
            Verb.EMPTY,
            Verb.RESTORE,
            Verb.FORGET),
    OTHER_RESTORE(
            "it has lost its data, and the member that could send it was restored differently",
            "belongs to a restored cluster, and .* has other data.*restore the same backup on every member",
            Verb.RESTORE),
    TWO_CLUSTERS(
            "it is empty, and its peers belong to different clusters", "belong to different clusters", Verb.RESTORE),
    NOT_LISTED(
            "the cluster does not list it",
            "does not list this member. Add it|knows no member with the URLs|member count is unequal",
            Verb.BACK),
    EMPTY_SURVIVOR(
            "the named survivor has no data", "has no data. Mount its volume, or name another member", Verb.RESCUE),
    OUTDATED_SURVIVOR(
            "another member has writes that the named survivor lacks",
            "has writes that the survivor m. lacks. Name m. as the survivor",
            Verb.RESCUE),
    LATER_BACKUP(
            "its backup has writes that it lacks as the named survivor",
            "the backup has later writes.*Restore the backup.*without --backup-url",
            Verb.BACK_UP),
    DAMAGED_SURVIVOR(
            "it is the named survivor, and its files are damaged",
            "names this member as the survivor.*name another survivor",
            Verb.RESCUE),
    /** Names no remedy, so another member must name one. */
    NO_ANSWER(
            "it needs an answer from another member",
            "needs an answer from|would found another cluster",
            Verb.EMPTY,
            Verb.RESTORE,
            Verb.RESCUE),
    /**
     * It names a remedy only if a peer has asked it for data, so another member must name one. A member may also lose
     * its leader in the middle of a healing.
     */
    NO_LEADER("it has no leader", "^$|^it has no leader|receives it again from the leader$", Verb.FOUND);

    private final String clause;
    private final Pattern words;

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    private final List<Verb> events;

    /**
     * @param words of the member, with its remedy if the health checks show that
     * @param events of which the story must have one, or else the cause is false
     */
    Cause(String clause, String words, Verb... events) {
        this.clause = clause;
        this.words = Pattern.compile(words);
        this.events = List.of(events);
    }

    /** The cause that a member names with these words. */
    static Optional<Cause> of(String hindrance) {
        return Stream.of(values())
                .filter(cause -> cause.words.matcher(hindrance).find())
                .findFirst();
    }

    String clause() {
        return clause;
    }

    boolean namesRemedy() {
        return this != NO_ANSWER && this != NO_LEADER && this != DATA_WAITS;
    }

    /** @param doOthersServe whether a majority serves without the member */
    boolean canBeTrue(Story story, boolean doOthersServe) {
        if (doOthersServe && (!namesRemedy() || this == NO_MAJORITY)) {
            return false;
        }
        return events.stream().anyMatch(story::has)
                || (this == NOT_LISTED && story.text().contains("restore o"))
                || (this == DIVERGED && Exemption.of(story).isPresent());
    }
}
