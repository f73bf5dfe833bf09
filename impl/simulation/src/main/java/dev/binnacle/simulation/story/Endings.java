package dev.binnacle.simulation.story;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Says how the stories of the large families end. In most of them all members serve, and this table has the others. It
 * sees a story before that gets its origin, so no ending can depend on the origin.
 */
final class Endings {
    private static final String SERVICE = "expect service";

    /** The first row counts whose pattern occurs in the text of the story. */
    private static final List<Row> ROWS = List.of(
            // A database that is older than its compacted log is lost. Two such members leave no majority.
            row("compacting.*back 10 10 10", "123 no-majority"),
            row("compacting.*back 10 10 ..;", "12 no-majority", "3 no-leader"),
            row("compacting.*back 10 .. 10;", "13 no-majority", "2 no-leader"),
            row("compacting.*back .. 10 10;", "23 no-majority", "1 no-leader"),
            // m1 and m2 have left m3 behind, and then one of them loses its marks or its disk.
            row("back 00 00 11; run 12; write; forget 2(; write)*; run \\d+$", "123 diverged"),
            row("back 00 00 11; run 12; empty 1", "1 no-majority", "23 diverged"),
            row("back 00 00 11; run 12; empty 2", "2 no-majority", "13 diverged"),
            // NO_MARKS: m1 and m3 take their logs for equal, unless the two have different terms at a committed index.
            row("back 00 00 11; forget (3|123);.*forget 1;", "123 diverged").orService(),
            // If the member that keeps running leads, it may tell both others of their loss before they elect a leader.
            row("snapshot; back 00 00 --; run 123", "12 no-majority", "3 no-leader")
                    .orService(),
            row("snapshot; back -- 00 00; run 123", "23 no-majority", "1 no-leader")
                    .orService(),
            row("snapshot; back -- 00 00; run 23; run 13", "3 no-majority", "12 diverged")
                    .orService(),
            row("snapshot; back 00 -- 01; run 123", "1 no-majority", "23 diverged")
                    .orService(),
            // The first member of a grown cluster is a majority of its old snapshot.
            row("found 1.*snapshot; grow; grow;.*run 1; idle 1", "1 outgrown"),
            // If a leader of the others reaches it before it has elected itself, it follows that leader.
            // If its flags list the others, it may find their majority before it serves.
            row("found 1 auto.*snapshot; grow; grow;", "1 outgrown")
                    .or("1 own-cluster")
                    .orService(),
            row("found 1.*snapshot; grow; grow;", "1 outgrown").orService(),
            // The cluster that serves has forgotten the addition of m4, unless a member with the newer log wins.
            row("grow; write; stop; back 00 00 (00 --; run 12|-- --; run 12;)", "4 diverged"),
            row("grow; write; stop; back 00 00 (00 --; run 234|-- --; run 123)", "4 diverged")
                    .orService(),
            // Of m1 and m2, the one that hears of the larger cluster first stops. The other may then have no leader.
            row("back 00 00 -- -- --", "12 outgrown")
                    .or("1 outgrown", "2 diverged")
                    .or("1 diverged", "2 outgrown")
                    .orService(),
            // Restored and former members refuse each other, and the majority serves.
            row("stop; restore (-rr|r--)", "1 refused"),
            row("stop; restore (r-r|-r-)", "2 refused"),
            row("stop; restore (rr-|--r)", "3 refused"),
            // An empty member between a restored and a former one joins the restored one, but with auto it waits.
            row("auto.*stop; restore e(r-|-r)", "1 two-clusters", "23 refused"),
            row("auto.*stop; restore (re-|-er)", "2 two-clusters", "13 refused"),
            row("auto.*stop; restore (r-|-r)e", "3 two-clusters", "12 refused"),
            // If the former member is still starting, the empty one begins from its flags, and then waits to be healed.
            row("stop; restore -er", "1 refused").or("2 no-majority", "13 refused"),
            row("stop; restore e-r", "2 refused").or("1 no-majority", "23 refused"),
            row("stop; restore -", "1 refused"),
            row("stop; restore .-", "2 refused"),
            row("stop; restore ..-", "3 refused"),
            // Two empty members with the state new begin a cluster if they meet before they hear of the restored one.
            row("new.*restore eer.*run 12", "3 refused"),
            row("new.*restore eer.*run 1; run 2", "3 refused")
                    .or("1 refused")
                    .or("2 refused")
                    .orService(),
            row("new.*restore ree.*run 1; run 2", "1 refused").orService(),
            // The emptied m1 has healed into the former cluster before the operator has restored any member.
            row("restore e--; run 123; restore -e-; run 123; restore --r", "3 refused"),
            row("restore e--; run 123; restore -e-; run 12; restore --e", "1 no-leader", "23 no-majority"),
            row("auto.*restore e--; run 123; restore -e-; run 12; restore --r", "2 two-clusters", "13 refused"),
            row("auto.*restore e--; run 123; restore -r-; run 12; restore --e", "3 two-clusters", "12 refused"),
            row("restore e--; run 123;", "1 refused"),
            // A majority has begun anew, and has acknowledged writes.
            row("found 3 new; stop; empty 12;", "3 refused"),
            row("found 5 new; stop; empty 123;", "45 refused"));

    private record Row(Pattern stories, String ending) {
        Row or(String... waits) {
            return new Row(stories, ending + "; or; " + stepsOf(waits));
        }

        Row orService() {
            return or("service");
        }
    }

    private Endings() {}

    /** The last steps of the story with this text. */
    static String of(String text) {
        return ROWS.stream()
                .filter(row -> row.stories.matcher(text).find())
                .map(Row::ending)
                .findFirst()
                .orElse(SERVICE);
    }

    private static Row row(String pattern, String... waits) {
        return new Row(Pattern.compile(pattern), stepsOf(waits));
    }

    private static String stepsOf(String... waits) {
        return "expect " + String.join("; expect ", waits);
    }
}
