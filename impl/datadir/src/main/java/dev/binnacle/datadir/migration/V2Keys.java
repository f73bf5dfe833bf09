package dev.binnacle.datadir.migration;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import dev.binnacle.etcd.datadir.V2Request;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that clients have in the store of the v2 API, as far as needed to know whether there are any. etcd's log
 * also has the requests that failed, so this class applies their conditions. Where it cannot know the outcome, the key
 * stays. Empty directories hold no data, and do not count.
 */
final class V2Keys {
    /** The directory of the keys of clients; members store their own data elsewhere. */
    private static final String CLIENT_DIRECTORY = "/1/";

    private static final long NEVER = Long.MAX_VALUE;

    // The numbers of the fields of etcd's message Request that only this class reads.
    static final int PREVIOUS_VALUE = 6;
    static final int PREVIOUS_INDEX = 7;
    static final int PREVIOUS_EXISTS = 8;
    static final int EXPIRATION = 9;
    static final int RECURSIVE = 12;
    static final int TIME = 15;
    static final int REFRESH = 17;

    private final NavigableMap<String, V2Node> nodes = new TreeMap<>();

    /**
     * @param value null for a directory, or for a key after a write whose outcome is unknown
     * @param expiresNs since 1970
     */
    private record V2Node(boolean isDirectory, @Nullable ByteString value, long expiresNs) {}

    V2Keys copy() {
        V2Keys copy = new V2Keys();
        copy.nodes.putAll(nodes);
        return copy;
    }

    /** Adds a node of the tree in a snapshot file, without its children. */
    void load(JsonObject node) {
        JsonElement children = node.get("Children");
        boolean isDirectory = children != null && !children.isJsonNull();
        Instant expiry = node.has("ExpireTime")
                ? OffsetDateTime.parse(node.get("ExpireTime").getAsString()).toInstant()
                : Instant.EPOCH;
        nodes.put(
                node.get("Path").getAsString(),
                new V2Node(
                        isDirectory,
                        isDirectory
                                ? null
                                : ByteString.copyFromUtf8(node.get("Value").getAsString()),
                        expiry.isAfter(Instant.EPOCH) ? nanos(expiry) : NEVER));
    }

    void apply(V2Request request) {
        String path = request.getPath();
        if (request.getMethod().equals("SYNC")) {
            expire(number(request, TIME));
        } else if (path.startsWith(CLIENT_DIRECTORY)) {
            switch (request.getMethod()) {
                case "PUT" -> put(path, request);
                // The new key is named after an index of etcd's store, so only deleting its directory removes it here.
                case "POST" ->
                    nodes.put(path + "/(a key in order, " + Long.toHexString(request.getId()) + ")", nodeOf(request));
                case "DELETE" -> delete(path, request);
                default -> {
                    // other requests do not change keys
                }
            }
        }
    }

    private void put(String path, V2Request request) {
        V2Node old = nodes.get(path);
        V2Node next = nodeOf(request);
        boolean hasExistence = request.getUnknownFields().hasField(PREVIOUS_EXISTS);
        if (old == null && !below(path).isEmpty()) { // a directory that etcd has created for its keys
            old = new V2Node(true, null, NEVER);
            nodes.put(path, old);
        }
        if (hasExistence && number(request, PREVIOUS_EXISTS) == 0) {
            nodes.putIfAbsent(path, next);
        } else if (!hasExistence && !isConditional(request) && number(request, REFRESH) == 0) {
            nodes.merge(path, next, (existing, given) -> existing.isDirectory ? existing : given);
        } else if (old != null && !hasOtherValue(old, request)) {
            ByteString value = old.isDirectory || number(request, REFRESH) != 0 ? old.value : next.value;
            nodes.put(
                    path,
                    isOutcomeKnown(old, request)
                            ? new V2Node(old.isDirectory, value, next.expiresNs)
                            : new V2Node(old.isDirectory, null, Math.max(old.expiresNs, next.expiresNs)));
        }
    }

    private void delete(String path, V2Request request) {
        V2Node old = nodes.get(path);
        if (isConditional(request)) {
            if (old != null && !old.isDirectory && !hasOtherValue(old, request) && isOutcomeKnown(old, request)) {
                nodes.remove(path);
            }
        } else if (number(request, RECURSIVE) != 0 || below(path).isEmpty()) {
            below(path).clear();
            nodes.remove(path);
        }
    }

    private static V2Node nodeOf(V2Request request) {
        long expiration = number(request, EXPIRATION);
        return new V2Node(
                request.getIsDirectory(),
                request.getIsDirectory() ? null : request.getValue(),
                expiration == 0 ? NEVER : expiration);
    }

    private static boolean isConditional(V2Request request) {
        return number(request, PREVIOUS_INDEX) != 0 || !previousValue(request).isEmpty();
    }

    private static boolean hasOtherValue(V2Node node, V2Request request) {
        return node.value != null
                && !previousValue(request).isEmpty()
                && !previousValue(request).equals(node.value);
    }

    private static boolean isOutcomeKnown(V2Node node, V2Request request) {
        return number(request, PREVIOUS_INDEX) == 0
                && (node.value != null || previousValue(request).isEmpty());
    }

    private static ByteString previousValue(V2Request request) {
        return request.getUnknownFields().getField(PREVIOUS_VALUE).getLengthDelimitedList().stream()
                .findFirst()
                .orElse(ByteString.EMPTY);
    }

    private static long number(V2Request request, int field) {
        return request.getUnknownFields().getField(field).getVarintList().stream()
                .findFirst()
                .orElse(0L);
    }

    private Map<String, V2Node> below(String directory) {
        return nodes.subMap(directory + '/', directory + (char) ('/' + 1));
    }

    private void expire(long nowNs) {
        List<String> expired = nodes.entrySet().stream()
                .filter(node -> node.getValue().expiresNs <= nowNs)
                .map(Map.Entry::getKey)
                .toList();
        for (String path : expired) {
            below(path).clear();
            nodes.remove(path);
        }
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() >= NEVER / 1_000_000_000 ? NEVER : Instant.EPOCH.until(time, ChronoUnit.NANOS);
    }

    /** One of the keys, as clients name it. A key has expired only when etcd's leader has written that into the log. */
    Optional<String> anyKey() {
        return nodes.entrySet().stream()
                .filter(node -> !node.getValue().isDirectory)
                .map(node -> node.getKey().substring(CLIENT_DIRECTORY.length() - 1))
                .findFirst();
    }
}
