package dev.binnacle.simulation.story;

import dev.binnacle.simulation.story.Story.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells a story in plain sentences. */
final class StorySentences {
    private final Story story;
    private int snapshotCount;
    private int machineCount;

    private StorySentences(Story story) {
        this.story = story;
        this.machineCount = story.memberCount();
    }

    static String of(Story story) {
        StorySentences teller = new StorySentences(story);
        List<String> sentences = new ArrayList<>();
        story.steps().forEach(step -> sentences.add(teller.tell(step)));
        return String.join(" ", sentences);
    }

    private String tell(Step step) {
        return switch (step.verb()) {
            case FOUND -> origin();
            case GROW ->
                "The operator adds m" + ++machineCount + (step.has("existing") ? " with the state existing." : ".");
            case REMOVE -> "The operator removes " + names(step) + ".";
            case UNLIST -> "The operator stops " + names(step) + ", and leaves it out of --initial-cluster.";
            case LIST ->
                "The --initial-cluster of " + names(step)
                        + (step.has("alone") ? " has no other member." : " has all members.");
            case FORCE -> "The member " + names(step) + " stops, and has a forgotten --force-new-cluster.";
            case ISOLATE -> "All other machines are gone, and " + names(step) + " gets --force-new-cluster.";
            case BACK_UP -> "The members have a continuous backup.";
            case REPLACE -> "The operator replaces " + names(step) + " by a new machine.";
            case WRITE -> step.has("1") ? "A client writes one key." : "Clients write keys.";
            case TAIL -> "The leader " + names(step) + " is cut off, and appends writes that it cannot commit.";
            case SNAPSHOT -> "The operator takes snapshot " + snapshotCount++ + " of all volumes.";
            case STOP -> "All members lose power.";
            case RUN -> "The operator runs " + names(step) + ", and clients write.";
            case SERVE -> "The operator runs " + names(step) + ", which must serve.";
            case IDLE -> "The operator runs " + names(step) + " without clients.";
            case PEEK -> "A client reads without a quorum.";
            case WATCH -> "A client resumes its watch.";
            case RESTART -> "The operator restarts " + names(step) + ".";
            case BACK -> goingBack(step);
            case RESTORE -> restore(step);
            case INITIAL_RESTORE -> "All members lose their volumes, and get --initial-restore with snapshot 0.";
            case MOVE -> "The operator moves the cluster from etcd.";
            case EMPTY -> "The operator empties the disks of " + names(step) + ".";
            case FORGET -> "The file member/lineage is lost on " + names(step) + ".";
            case RESCUE -> "All members get the flag that names " + names(step) + " as the survivor.";
            case UNFLAG -> "The operator takes that flag away.";
            case REFLAG -> "That flag returns.";
            case CLOCK ->
                "The member " + names(step) + " stops, and its clock is "
                        + (step.word(1).equals("0") ? "right again." : "wrong by " + step.word(1) + " hours.");
            case EXPECT -> ending(step);
            case OR -> "A race may lead to this end instead:";
        };
    }

    private String origin() {
        return "A cluster has " + story.memberCount() + (story.memberCount() == 1 ? " member" : " members")
                + ", and was founded with the state " + story.state() + "."
                + (story.compacts() ? " It compacts its logs often." : "")
                + story.origins().stream()
                        .map(origin -> " " + origin.sentence())
                        .collect(Collectors.joining());
    }

    private String goingBack(Step step) {
        List<String> sentences = new ArrayList<>();
        for (int i = 0; i < step.words().size(); i++) {
            String moments = step.word(i);
            if (moments.charAt(0) != moments.charAt(1)) {
                sentences.add("The log of m" + (i + 1) + " goes back to " + snapshot(moments.charAt(0))
                        + ", and its database to " + snapshot(moments.charAt(1)) + ".");
            } else if (!moments.equals("--")) {
                sentences.add("Both volumes of m" + (i + 1) + " go back to " + snapshot(moments.charAt(0)) + ".");
            }
        }
        return String.join(" ", sentences);
    }

    private String snapshot(char moment) {
        return "snapshot " + StoryProcedures.positionOf(moment, snapshotCount);
    }

    private static String restore(Step step) {
        List<String> actions = new ArrayList<>();
        String source = " from snapshot 0" + (step.has("for-clients") ? " for running clients" : "");
        for (char choice : "rudoe".toCharArray()) {
            List<Integer> members = IntStream.rangeClosed(1, step.word(0).length())
                    .filter(member -> step.word(0).charAt(member - 1) == choice)
                    .boxed()
                    .toList();
            if (!members.isEmpty()) {
                String tool = switch (choice) {
                    case 'u' -> " with etcdutl";
                    case 'd' -> " with only --data-dir";
                    case 'o' -> " as a cluster of one";
                    default -> " with binnacle restore";
                };
                actions.add(choice == 'e' ? "empties " + names(members) : "restores " + names(members) + source + tool);
            }
        }
        return "The operator " + String.join(", and ", actions) + "."
                + (step.has("for-good") ? " That gives up all later writes." : "")
                + (step.has("keeping-flags") ? " The members keep their flags." : "");
    }

    private static String ending(Step step) {
        if (step.has("service")) {
            return "In the end all members serve.";
        }
        Cause cause = Story.constantOf(Cause.class, step.word(1));
        return step.members().stream()
                .map(member -> "In the end m" + member + " waits, because " + cause.clause() + ".")
                .collect(Collectors.joining(" "));
    }

    private static String names(Step step) {
        return names(step.members());
    }

    private static String names(List<Integer> members) {
        String list = members.stream().map(member -> "m" + member).collect(Collectors.joining(", "));
        return list.replaceFirst(", (m\\d)$", " and $1");
    }
}
