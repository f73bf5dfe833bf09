package dev.binnacle.harness.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The links that a partition cuts, in both directions unless stated otherwise. The order of the members determines
 * their positions.
 */
public final class Partitions {
    private Partitions() {}

    /** All links between the selected members and the others. */
    public static List<Link> allLinksBetween(List<String> members, Collection<String> selected) {
        List<Link> links = inboundLinksOf(members, selected);
        links.addAll(outboundLinksOf(members, selected));
        return links;
    }

    /** All links from or to the selected members, including those among them. */
    public static List<Link> allLinksOf(List<String> members, Collection<String> selected) {
        List<Link> links = new ArrayList<>();
        for (String receiver : members) {
            for (String sender : members) {
                if (!receiver.equals(sender) && (selected.contains(receiver) || selected.contains(sender))) {
                    links.add(new Link(sender, receiver));
                }
            }
        }
        return links;
    }

    /** The links to the selected members from the others. */
    public static List<Link> inboundLinksOf(List<String> members, Collection<String> selected) {
        List<Link> links = new ArrayList<>();
        for (String receiver : selected) {
            for (String sender : members) {
                if (!selected.contains(sender)) {
                    links.add(new Link(sender, receiver));
                }
            }
        }
        return links;
    }

    /** The links from the selected members to the others. */
    public static List<Link> outboundLinksOf(List<String> members, Collection<String> selected) {
        List<Link> links = new ArrayList<>();
        inboundLinksOf(members, selected).forEach(link -> links.add(new Link(link.to(), link.from())));
        return links;
    }

    /** Two halves that cannot communicate. */
    public static List<Link> halves(List<String> members) {
        return allLinksBetween(members, members.subList(0, members.size() / 2));
    }

    /** Two halves that cannot communicate, and the first member, which reaches both. */
    public static List<Link> bridge(List<String> members) {
        List<String> reachableCount = members.subList(1, members.size());
        return allLinksBetween(reachableCount, reachableCount.subList(0, reachableCount.size() / 2));
    }

    /**
     * A ring in which each member receives only from its nearest neighbours. With itself, these are exactly a majority,
     * and a different one for each member. A member receives from as many predecessors as successors; if the number of
     * neighbours is odd, from one more successor.
     */
    public static List<Link> ring(List<String> members) {
        int size = members.size();
        int reachableCount = size / 2; // a majority together with the member itself
        int successorCount = (reachableCount + 1) / 2;
        int predecessorCount = reachableCount - successorCount;
        List<Link> links = new ArrayList<>();
        for (int receiver = 0; receiver < size; receiver++) {
            for (int sender = 0; sender < size; sender++) {
                int distance = Math.floorMod(sender - receiver, size);
                boolean isNear = distance <= successorCount || size - distance <= predecessorCount;
                if (!isNear) {
                    links.add(new Link(members.get(sender), members.get(receiver)));
                }
            }
        }
        return links;
    }
}
