package dev.binnacle.harness.network;

/** One direction of the connection between two members, identified by their names. */
public record Link(String from, String to) implements Comparable<Link> {
    @Override
    public int compareTo(Link other) {
        int byReceiver = to.compareTo(other.to);
        return byReceiver != 0 ? byReceiver : from.compareTo(other.from);
    }

    @Override
    public String toString() {
        return from + "->" + to;
    }
}
