package dev.binnacle.checker.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Assigns operations to the lanes of the page, one lane for each client. If there are too many clients (Jepsen starts a
 * new one after each lost response), they share lanes: a lane is free when the last operation in it has returned.
 * The names {@code a#2} and {@code a#3} are later sessions of the client {@code a}, and go on in its lane.
 */
final class LaneAssignment {
    private static final int UNSHARED_LANES_MAX = 200;

    /** A name says more than a number, such as the node that the client calls. The page hides lanes that are empty. */
    private static final int NAMED_LANES_MAX = 10_000;

    private static final Pattern SESSION = Pattern.compile("#\\d+$");

    private final int[] lanes;
    private final List<String> names;

    private LaneAssignment(int[] lanes, List<String> names) {
        this.lanes = lanes;
        this.names = names;
    }

    static LaneAssignment of(Timeline timeline) {
        TreeSet<Integer> clients = new TreeSet<>();
        for (int operation = 0; operation < timeline.size(); operation++) {
            clients.add(timeline.client(operation));
        }
        boolean hasNames = timeline.size() > 0 && !clientName(timeline, 0).equals("client " + timeline.client(0));
        return (hasNames ? joinedSessions(timeline) : Optional.<LaneAssignment>empty())
                .orElseGet(() -> clients.size() <= (hasNames ? NAMED_LANES_MAX : UNSHARED_LANES_MAX)
                        ? onePerClient(timeline, new ArrayList<>(clients))
                        : shared(timeline));
    }

    /** Empty if no client has a second session, or if two answered operations would overlap in a lane. */
    private static Optional<LaneAssignment> joinedSessions(Timeline timeline) {
        Map<Integer, String> owners = new HashMap<>(); // by session
        for (int operation = 0; operation < timeline.size(); operation++) {
            if (!owners.containsKey(timeline.client(operation))) {
                owners.put(
                        timeline.client(operation),
                        SESSION.matcher(clientName(timeline, operation)).replaceFirst(""));
            }
        }
        List<String> names = owners.values().stream().distinct().sorted().toList();
        if (names.size() == owners.size() || names.size() > NAMED_LANES_MAX) {
            return Optional.empty();
        }
        int[] lanes = new int[timeline.size()];
        long[] busyUntilNs = new long[names.size()];
        Arrays.fill(busyUntilNs, Long.MIN_VALUE);
        for (int operation = 0; operation < lanes.length; operation++) {
            int lane = Collections.binarySearch(names, Objects.requireNonNull(owners.get(timeline.client(operation))));
            lanes[operation] = lane;
            if (timeline.returnNs(operation) != Long.MAX_VALUE) {
                if (timeline.callNs(operation) < busyUntilNs[lane]) {
                    return Optional.empty();
                }
                busyUntilNs[lane] = timeline.returnNs(operation);
            }
        }
        return Optional.of(new LaneAssignment(lanes, names));
    }

    private static LaneAssignment onePerClient(Timeline timeline, List<Integer> clients) {
        int[] lanes = new int[timeline.size()];
        Map<Integer, Integer> laneOfClient = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (int client : clients) {
            laneOfClient.put(client, names.size());
            names.add("");
        }
        for (int operation = 0; operation < lanes.length; operation++) {
            lanes[operation] = laneOfClient.getOrDefault(timeline.client(operation), 0);
            if (names.get(lanes[operation]).isEmpty()) {
                names.set(lanes[operation], clientName(timeline, operation));
            }
        }
        return new LaneAssignment(lanes, List.copyOf(names));
    }

    static String clientName(Timeline timeline, int operation) {
        return timeline instanceof HistoryTimeline recorded
                ? recorded.history().clientName(operation)
                : "client " + timeline.client(operation);
    }

    private record BusyLane(long untilNs, int lane) {}

    private static LaneAssignment shared(Timeline timeline) {
        int[] lanes = new int[timeline.size()];
        PriorityQueue<BusyLane> busy = new PriorityQueue<>(Comparator.comparingLong(BusyLane::untilNs));
        PriorityQueue<Integer> free = new PriorityQueue<>();
        List<String> names = new ArrayList<>();
        for (int operation = 0; operation < lanes.length; operation++) {
            long call = timeline.callNs(operation);
            while (!busy.isEmpty() && busy.element().untilNs < call) {
                free.add(busy.remove().lane);
            }
            if (free.isEmpty()) {
                free.add(names.size());
                names.add("lane " + names.size());
            }
            lanes[operation] = free.remove();
            // An operation that never returns occupies its lane only at its call; the
            // page draws it up to the next operation.
            long until = timeline.returnNs(operation) == Long.MAX_VALUE ? call : timeline.returnNs(operation);
            busy.add(new BusyLane(until, lanes[operation]));
        }
        return new LaneAssignment(lanes, List.copyOf(names));
    }

    int lane(int operation) {
        return lanes[operation];
    }

    List<String> names() {
        return names;
    }
}
