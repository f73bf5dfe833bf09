package dev.binnacle.simulation.story;

import dev.binnacle.simulation.scenario.RunEnding;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.story.Story.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The list of all stories. Each family is the product of a few choices. The members are alike, so the first pair that
 * runs is mostly m1 and m2.
 */
public enum StoryFamily {
    /** Each origin of three members is followed by each usual procedure, and by some that go wrong. */
    ORIGINS(concat(
            product(Parts.ORIGINS, List.of(";"), Parts.USUAL),
            product(
                    Parts.ORIGINS.stream()
                            .map(origin -> origin.replaceFirst("new|auto", "$0 compacting"))
                            .toList(),
                    List.of("; snapshot; write; snapshot; stop; back 00 00 10; idle 12; rescue 3; idle 123; stop;"),
                    List.of("expect 12 no-answer; expect 3 damaged-survivor")))),
    /** The same for clusters of one, two and five members. */
    SIZES(concat(
            product(
                    List.of("found 1"),
                    Parts.ORIGINS_OF_ANY_SIZE,
                    List.of(
                            "; stop",
                            "; grow; stop",
                            "; snapshot; write; stop; restore r for-clients",
                            "; snapshot; write; stop; restore u; serve 1; grow; grow; empty 1",
                            "; write; stop; rescue 1; serve 1; stop")),
            product(
                    List.of("found 2"),
                    concat(Parts.ORIGINS_OF_ANY_SIZE, List.of("new grown", "new grown restored")),
                    List.of(
                            "; stop",
                            "; grow; empty 1",
                            "; snapshot; write; stop; restore rr keeping-flags; serve 12; stop",
                            "; write; stop; empty 1; rescue 2; serve 12; stop",
                            "; write; empty 2; idle 12; expect 1 no-leader; expect 2 no-majority")),
            product(
                    List.of("found 5"),
                    concat(Parts.ORIGINS_OF_ANY_SIZE, List.of("new grown", "new replaced")),
                    List.of(
                            "; write; empty 23; serve 12345; stop",
                            "; snapshot; write; stop; restore rrrrr keeping-flags; serve 345",
                            "; write; stop; empty 123; rescue 5; serve 12345; stop")))),
    /** The six volumes return from two moments, between which lie one or two elections. */
    VOLUMES(product(
            Parts.PASTS,
            List.of("stop; back"),
            Parts.VOLUMES,
            Parts.VOLUMES,
            Parts.VOLUMES,
            List.of("; run 12; run 23", "; run 12; write; write; run 13"))),
    /** A member loses its marks or its disks too, before or after the first pair has run. */
    LOSSES(concat(
            product(
                    Parts.PASTS.subList(2, 4),
                    List.of("stop; back 00 00 11", "stop; back 00 11 11", "stop; back 11 11 00"),
                    List.of(
                            "; forget 3; run 12",
                            "; forget 1; run 12",
                            "; forget 123; run 12",
                            "; run 12; write; forget 2"),
                    List.of("", "; write; write"),
                    List.of("; run 23", "; run 13", "; run 12; forget 1; run 13", "; run 123")),
            product(
                    List.of(
                            "found 3 new; snapshot; stop; serve 123; snapshot",
                            "found 3 auto; snapshot; write; snapshot"),
                    List.of("; stop; back 00 00 11", "; stop; back 11 00 00", "; stop; back 00 00 00"),
                    Parts.EMPTIED,
                    Parts.PAIRS),
            product(
                    List.of("found 3 new compacting; write; serve 12; write; stop; serve 12; write; stop;"),
                    List.of("forget 1", "forget 3", "forget 12", "forget 13", "forget 123"),
                    Parts.PAIRS))),
    /** Some disks go back while the other members run, or with a tail that was never committed, or among five. */
    TIMING(concat(
            product(
                    Parts.PASTS,
                    List.of("back 00 -- --", "back -- 01 --", "back 00 00 --", "back -- 00 00", "back 00 -- 01"),
                    List.of("; run 123", "; run 123; run 12", "; run 23; run 13")),
            product(
                    List.of("found 3 new;", "found 3 new compacting;"),
                    List.of("snapshot; write; tail 3; snapshot; stop; serve 12; snapshot; stop; back"),
                    List.of("00", "22"),
                    List.of("00", "11", "22"),
                    List.of("11", "01", "12"),
                    List.of("; run 12; run 23", "; run 13; run 12", "; run 23; run 12")),
            product(
                    List.of("found 5 new;", "found 5 new compacting;"),
                    List.of("snapshot; stop; serve 12345; write; snapshot; stop; back 00 00"),
                    List.of("00 11 11", "00 01 01", "01 01 11", "11 11 11"),
                    List.of("; run 123; run 345", "; run 123; write; write; run 145; run 234")))),
    /** The members have changed since a snapshot. */
    MEMBERS(concat(
            product(
                    List.of("found 1 new;", "found 1 new compacting;", "found 1 auto;"),
                    List.of("snapshot; grow; grow;", "grow; snapshot; grow;"),
                    List.of("", "stop; serve 123; write;", "empty 1; serve 123;", "empty 2; serve 123;"),
                    List.of("serve 23; back 00 -- --", "stop; back 00 -- --"),
                    List.of("; run 123", "; run 1; idle 1", "; run 23; run 12")),
            product(
                    List.of("found 3 new;", "found 3 new compacting;", "found 3 auto;"),
                    List.of("snapshot; remove 3; write; snapshot; stop; back"),
                    List.of("-- -- 00", "00 -- 00", "00 00 00", "00 11 --", "00 01 00"),
                    List.of("; run 12; run 23", "; run 13; run 23", "; run 23; run 12")),
            product(
                    List.of("found 3 new; snapshot; grow; write; stop; back"),
                    List.of("00 -- -- --", "00 00 -- --", "00 00 00 --"),
                    List.of("; run 123; run 234", "; run 12; run 134", "; run 234")),
            product(
                    List.of("found 3 new; snapshot; grow; grow; write; stop; back"),
                    List.of("00 00 -- -- --", "00 -- -- -- --"),
                    List.of("; run 12", "; run 345", "; run 123")))),
    /** Each member is restored, emptied or left alone; or all are restored, and one loses its disks. */
    RESTORES(concat(
            product(
                    Parts.BACKED_UP,
                    List.of("stop; restore"),
                    List.of("rrr", "rre", "rer", "err", "ree", "ere", "eer", "rr-", "r-r", "-rr"),
                    List.of("", "for-clients"),
                    List.of("; run 12; run 23", "; run 12; run 13", "; run 1; run 2")),
            product(
                    Parts.BACKED_UP,
                    List.of("stop; restore"),
                    List.of("r--", "-r-", "--r", "re-", "r-e", "er-", "-re", "e-r", "-er"),
                    List.of("; run 12; run 23", "; run 12; run 13")),
            product(
                    Parts.BACKED_UP,
                    List.of("stop; restore rrr", "stop; restore rrr for-clients", "stop; restore uuu"),
                    Parts.EMPTIED,
                    List.of("; run 12", "; run 2", ""),
                    Parts.PAIRS),
            product(
                    Parts.BACKED_UP,
                    List.of("restore r--", "restore e--"),
                    List.of("; run 123; restore -r-", "; run 123; restore -e-", "; run 13; restore -r-"),
                    List.of("; run 123; restore --r", "; run 12; restore --r", "; run 12; restore --e")))),
    /** A survivor continues: after a lost majority, after disks have gone back, or while the cluster serves. */
    RESCUES(concat(
            product(
                    List.of("found 3 auto; write;", "found 3 new compacting; write; tail 3;"),
                    List.of("stop;", "stop; empty 1;", "stop; empty 12;", "stop; empty 12; rescue 1; run 123; stop;"),
                    List.of("rescue 3"),
                    List.of("; run 12; run 23", "; run 13", ""),
                    List.of("; serve 123", "; serve 123; restart 3; restart 1; restart 2")),
            product(
                    List.of("found 3 auto; write; rescue 1;", "found 3 auto compacting; write; rescue 1;"),
                    Parts.RESTARTS),
            List.of("found 5 auto; write; stop; empty 123; rescue 5; serve 12345; stop; serve 12345"))),
    /** A member could serve as a cluster of its own, beside the one to which it should belong. */
    LONE_MEMBERS(concat(
            // Each member lists only itself, as after kubeadm upgrade, and one of them loses its disk.
            product(
                    List.of(
                            "found 3 new",
                            "found 3 new grown",
                            "found 3 new grown etcdutl",
                            "found 3 new replaced",
                            "found 3 new moved"),
                    List.of("; write; list 123 alone;", "; write; list 123 alone; back-up;"),
                    List.of(
                            "empty 1; serve 123; stop",
                            "stop; serve 123; empty 2; serve 123; stop",
                            "stop; empty 1; idle 1; idle 123")),
            product(
                    List.of("found 3 new grown; write;", "found 3 new grown restored; write; list 123 alone;"),
                    List.of("stop; empty 1; run 1;"),
                    List.of("", "idle 12; stop; run 1;", "stop; run 1;", "idle 1;".repeat(6)),
                    List.of("expect 1 own-cluster")),
            // Each machine has first run alone, as the Debian package starts it.
            product(
                    List.of("found 3 new;", "found 3 auto;"),
                    List.of("stop; empty 123; list 123 alone; idle 123; stop; list 123 all;"),
                    List.of("serve 123; stop", "idle 1; idle 12; serve 123")),
            product(
                    List.of("found 3 new; snapshot; write; stop; restore"),
                    List.of(
                            "ddd; expect 123 own-cluster",
                            "d--; serve 23; expect 1 own-cluster",
                            "o--; serve 23; expect 1 own-cluster")),
            List.of(
                    "found 3 new; snapshot; write; restore o--; list 1 alone; idle 123; empty 23; unlist 2; unlist 3; serve 1",
                    "found 3 new; snapshot; write; stop; restore d--; idle 1; idle 123; expect 1 own-cluster",
                    "found 2 new; snapshot; write; stop; restore oo; serve 1; expect 2 own-cluster",
                    "found 3 new; snapshot; write; stop; restore oee; serve 1; unlist 2; unlist 3; list 1 all; grow; grow",
                    "found 1 new; snapshot; write; stop; restore d for-clients; serve 1; stop",
                    "found 1 new; snapshot; write; back-up; stop; empty 1; expect 1 backup"))),

    /** An empty store meets one with data, or former members return to a restored store that is in use. */
    DATA_DECIDES(concat(
            product(
                    List.of("found 3 new;", "found 3 auto;", "found 3 new grown;", "found 3 new restored;"),
                    List.of("snapshot; write; stop; restore o-- for-good; list 1 alone; serve 1;"),
                    List.of("", "stop; serve 1;", "list 1 all; stop; serve 1;", "stop; idle 23;"),
                    List.of("idle 123; serve 1; expect 23 replaced")),
            product(
                    List.of("found 3 new; snapshot; write; stop; restore"),
                    List.of("oee;", "oee; idle 23;", "dee; idle 1;", "dee; idle 23;"),
                    List.of("idle 123; serve 1; unlist 2; unlist 3")),
            List.of(
                    "found 3 new; snapshot; write; stop; restore eer; idle 12; idle 123; serve 123",
                    "found 3 new; snapshot; write; restore o-- for-good; list 1 alone; idle 123; serve 1; idle 123;"
                            + " serve 1; expect 23 replaced"))),

    /** A member has {@code --force-new-cluster}, on purpose or by mistake. A rescue names a member that lags behind. */
    WRONG_SURVIVORS(concat(
            product(
                    List.of("found 3 new", "found 3 new grown", "found 3 auto restored", "found 3 new moved"),
                    List.of(
                            "; write; force 1; serve 23; write; serve 123; stop; serve 23",
                            "; write; force 1; serve 23; write; run 2; serve 12",
                            "; write; force 1; serve 23; write; stop; idle 1; idle 123; expect 1 own-cluster",
                            "; write; force 1; serve 23; write; stop;" + " idle 1;".repeat(6)
                                    + " idle 123; expect 1 own-cluster",
                            "; write; isolate 1; serve 1; grow; grow; write; isolate 1; serve 1",
                            "; write; isolate 1; serve 1; grow; grow; force 1; serve 45; write; serve 145")),
            product(
                    List.of("found 3 auto; write;", "found 3 auto compacting; write;", "found 3 auto; tail 3;"),
                    List.of("stop; serve 12; write; stop;"),
                    List.of("rescue 3; expect 123 outdated-survivor", "empty 12; rescue 3")),
            // The survivor lists only itself, as after kubeadm upgrade.
            product(
                    List.of("found 3 auto;", "found 3 auto grown;", "found 3 auto moved;"),
                    List.of(
                            "write; rescue 1; list 1 alone; restart 1; write; serve 123; list 1 all; restart 1;"
                                    + " restart 2; restart 3",
                            "stop; serve 23; write; idle 2; rescue 1; list 1 alone; idle 12; stop; list 1 all;"
                                    + " expect 123 outdated-survivor")),
            List.of("found 3 auto; stop; serve 12; write; stop; rescue 3; idle 123; stop; unflag"))),

    /** Members lose their disks before they have met the others since the move from etcd. */
    MOVES(List.of("found 5 new; write; stop; move; empty 45; run 12345")),

    /** A majority begins anew, and the former member returns. */
    REBUILDS(List.of(
            "found 3 new; stop; empty 12; serve 12; idle 123; serve 12",
            "found 5 new; stop; empty 123; serve 123; idle 12345; serve 123")),
    /** The same, but the new cluster has no write by then. */
    EMPTY_REBUILDS(List.of(
            "found 3 new; stop; empty 12; idle 12; idle 123; serve 12",
            "found 5 new; stop; empty 123; idle 123; idle 12345; serve 123")),
    /** Any procedure follows any other, perhaps after a start with a wrong clock. */
    SEQUENCES(concat(
            product(
                    List.of("found 3 auto; snapshot; write;", "found 3 auto compacting; snapshot; write;"),
                    Parts.PROCEDURES,
                    List.of("snapshot; write;"),
                    Parts.PROCEDURES,
                    List.of("restart 3; restart 1; restart 2", "run 12; run 23; run 13")),
            product(
                    List.of("found 3 auto; snapshot; stop; rescue 1; serve 123; unflag; stop;"),
                    List.of("", "restore rrr;", "restore rre;", "restore rrr for-clients;"),
                    List.of("serve 123; reflag;"),
                    List.of("stop; serve 23; stop; serve 123", "restart 1; restart 2; restart 3")),
            product(
                    List.of("found 3 auto; snapshot; write; stop;"),
                    List.of("restore rrr for-clients;", "restore rrr;", "rescue 3;"),
                    List.of("clock 3 8; run 12;", "clock 3 8; run 23;", "clock 1 -8; run 123;"),
                    List.of("run 123; clock 1 0; clock 3 0; serve 123; snapshot; write;"),
                    List.of("stop; back 11 11 11; rescue 1; serve 123;", "stop; empty 12; rescue 3; serve 123;", ""),
                    List.of("stop; serve 23; stop; serve 123", "clock 2 -8; serve 123"))));

    private final String texts;

    StoryFamily(List<String> texts) {
        this.texts = String.join("\n", texts);
    }

    public List<Story> stories() {
        return texts.lines().map(this::complete).toList();
    }

    private Story complete(String text) {
        Story story = Story.parse(text);
        if (List.of(ORIGINS, SIZES, LONE_MEMBERS, DATA_DECIDES, WRONG_SURVIVORS, MOVES)
                .contains(this)) {
            return story.has(Verb.EXPECT) ? story : Story.parse(text + "; expect service");
        }
        return Story.parse(withSomeOrigin(story) + "; " + Endings.of(story.text()));
    }

    /** A family is too large to be played with each origin. So the text of each story chooses one. */
    private static String withSomeOrigin(Story story) {
        List<String> origins = new ArrayList<>(List.of("", "moved", "restored", "etcdutl"));
        if (story.state().equals("auto")) {
            origins.addAll(List.of("initial-restore", "rescued"));
        }
        // These origins leave other flags and ids,
        // which decide what an empty member does and whom a restored one meets.
        if (story.memberCount() > 1 && !story.has(Verb.EMPTY, Verb.RESTORE)) {
            origins.addAll(List.of("grown", "replaced", "grown restored"));
        }
        String origin = new SimulationRandom(story.text().hashCode()).split().pick(origins);
        return story.text().replaceFirst(";", " " + origin + ";");
    }

    public static List<Story> allStories() {
        return Stream.of(values()).flatMap(family -> family.stories().stream()).toList();
    }

    /** The story with which the run ends, if its ending has any. */
    public static Optional<Story> storyOf(SimulationScenario scenario) {
        List<StoryFamily> families = familiesOf(scenario.ending());
        SimulationRandom random = new SimulationRandom(scenario.seed()).split();
        return families.isEmpty()
                ? Optional.empty()
                : Optional.of(random.pick(random.pick(families).stories()));
    }

    /** From which stories the ending draws one. */
    private static List<StoryFamily> familiesOf(RunEnding ending) {
        return switch (ending) {
            case REST, RECOVERY, EXPORT, FOUNDING -> List.of();
            case RESTORE -> List.of(ORIGINS, SIZES, RESTORES, RESCUES, SEQUENCES);
            case REBUILD -> List.of(REBUILDS);
            case REBUILD_EMPTY -> List.of(EMPTY_REBUILDS);
            case DISKS_GO_BACK -> List.of(VOLUMES, LOSSES, TIMING, MEMBERS, SEQUENCES);
        };
    }

    @SafeVarargs
    private static List<String> product(List<String>... choices) {
        List<String> texts = List.of("");
        for (List<String> choice : choices) {
            texts = texts.stream()
                    .flatMap(head -> choice.stream().map(next -> head + " " + next))
                    .toList();
        }
        return texts;
    }

    @SafeVarargs
    private static List<String> concat(List<String>... lists) {
        List<String> texts = new ArrayList<>();
        for (List<String> list : lists) {
            texts.addAll(list);
        }
        return texts;
    }

    /** The choices that several families have. */
    private static final class Parts {
        static final List<String> ORIGINS_OF_ANY_SIZE =
                List.of("new", "new moved", "new restored", "new etcdutl", "auto", "auto initial-restore");
        static final List<String> ORIGINS = concat(
                product(
                        List.of("found 3 new", "found 3 auto"),
                        List.of("", "grown", "replaced", "moved", "restored", "etcdutl")),
                product(List.of("found 3 new grown"), List.of("moved", "restored", "etcdutl")),
                product(List.of("found 3 auto", "found 3 auto grown"), List.of("initial-restore", "rescued")));
        static final List<String> USUAL = List.of(
                "stop",
                "empty 1; serve 123; stop",
                "empty 2; serve 123; stop; serve 23",
                "stop; empty 3; serve 123; stop",
                "replace 1; stop; serve 13",
                "replace 3; empty 3; serve 123; stop",
                "grow; stop; serve 234",
                "snapshot; write; stop; restore rrr keeping-flags; serve 23; serve 123; stop",
                "snapshot; write; stop; restore uuu keeping-flags; serve 123; empty 2",
                "snapshot; write; stop; restore rrr for-clients; serve 123; empty 1; serve 123; stop",
                "snapshot; write; stop; restore uuu for-clients; serve 123; empty 1; serve 123; stop",
                "snapshot; write; stop; initial-restore; serve 123; grow existing; stop",
                "write; stop; empty 12; rescue 3; serve 123; stop",
                "write; stop; empty 12; rescue 3; serve 123; remove 3; unlist 3; stop; serve 12; grow; empty 1",
                "write; stop; empty 12; rescue 3; serve 123; grow existing; replace 3; stop",
                "snapshot; write; stop; back 00 00 --; idle 12; rescue 3; idle 123; stop",
                "snapshot; write 1; stop; back 00 00 --; idle 12; rescue 3; idle 123; stop",
                "snapshot; write; stop; back 00 00 --; run 12; rescue 3; run 123; restart 2; restart 1",
                "snapshot; write; stop; back 00 00 --; run 12",
                "tail 3; snapshot; stop; serve 12; serve 123; back -- -- 00",
                "write; empty 23; idle 123; expect 1 no-leader; expect 23 no-majority",
                "write; stop; empty 12; rescue 1; expect 12 no-answer; expect 3 empty-survivor");
        static final List<String> PASTS = product(
                List.of("found 3 new;", "found 3 new compacting;"),
                List.of("write; snapshot;"),
                List.of("stop; serve 123;", "stop; serve 123; stop; serve 123;"),
                List.of("write; snapshot;"));
        static final List<String> BACKED_UP =
                List.of("found 3 new; snapshot; write;", "found 3 auto; snapshot; write;");
        static final List<String> VOLUMES = List.of("00", "01", "10", "11");
        static final List<String> PAIRS = List.of("; run 12", "; run 23", "; run 13");
        static final List<String> EMPTIED = List.of("; run 12; empty 1", "; run 12; empty 2", "; run 12; empty 3");
        static final List<String> RESTARTS = List.of(
                "restart 1; restart 2; restart 3; serve 123",
                "restart 2; restart 1; restart 3; serve 123",
                "restart 2; restart 3; restart 1; serve 123",
                "restart 1; write; restart 2; write; run 23; restart 3; serve 123");
        static final List<String> PROCEDURES = List.of(
                "empty 2; serve 123;",
                "stop; restore rrr; serve 123;",
                "stop; restore rer for-clients; serve 123;",
                "stop; empty 12; rescue 3; serve 123;",
                "snapshot; stop; serve 123; write; snapshot; stop; back yy yy zz; run 12; run 23; serve 123;",
                "snapshot; write; snapshot; stop; back yy zz yz; rescue 2; serve 123;");
    }
}
