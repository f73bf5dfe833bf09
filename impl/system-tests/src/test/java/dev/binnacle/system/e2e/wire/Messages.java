package dev.binnacle.system.e2e.wire;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The responses of one call in JSON, and what their headers say. Revisions count from the one before the call. */
final class Messages {
    private final List<JsonObject> all = new ArrayList<>();
    private final long baseRevision;

    Messages(long baseRevision) {
        this.baseRevision = baseRevision;
    }

    void add(JsonObject message) {
        all.add(message);
    }

    /** Each event counts, because a server may group them as it likes. */
    int itemCount() {
        return all.stream()
                .mapToInt(message -> Math.max(1, eventRevisionsOf(message).size()))
                .sum();
    }

    static long revisionOf(JsonObject message) {
        JsonObject header = headerOf(message);
        return header.has("revision") ? header.get("revision").getAsLong() : 0;
    }

    private static JsonObject headerOf(JsonObject message) {
        JsonObject content = message.has("range_response") ? message.getAsJsonObject("range_response") : message;
        return content.has("header") ? content.getAsJsonObject("header") : new JsonObject();
    }

    private static List<Long> eventRevisionsOf(JsonObject message) {
        return !message.has("events")
                ? List.of()
                : message.getAsJsonArray("events").asList().stream()
                        .map(event -> event.getAsJsonObject().getAsJsonObject("kv"))
                        .map(kv -> kv.get("mod_revision").getAsLong())
                        .toList();
    }

    void describeIn(Map<String, String> aspects, String rpc) {
        aspects.put(
                "header fields",
                counted(all.stream()
                        .map(message -> headerOf(message).keySet().toString())
                        .distinct()
                        .toList()));
        if (!rpc.equals("Watch/Watch")) {
            Stream<String> revisions = all.stream().map(message -> relative(revisionOf(message)));
            // The number of a snapshot's messages follows from the size of the file.
            aspects.put(
                    "revisions",
                    counted((rpc.equals("Maintenance/Snapshot") ? revisions.distinct() : revisions).toList()));
            return;
        }
        Map<Long, List<JsonObject>> byWatch = new TreeMap<>();
        for (JsonObject message : all) {
            JsonElement id = message.get("watch_id");
            byWatch.computeIfAbsent(id == null ? 0 : id.getAsLong(), each -> new ArrayList<>())
                    .add(message);
        }
        aspects.put(
                "revisions",
                counted(byWatch.values().stream().map(this::describeWatch).toList()));
        aspects.put(
                "resuming",
                counted(byWatch.values().stream()
                        .map(Messages::describeResuming)
                        .distinct()
                        .toList()));
    }

    private String relative(long revision) {
        return revision == 0 ? "none" : String.format(Locale.ROOT, "%+d", revision - baseRevision);
    }

    private String describeWatch(List<JsonObject> responses) {
        List<String> parts = new ArrayList<>();
        for (JsonObject response : responses) {
            List<Long> events = eventRevisionsOf(response);
            long revision = revisionOf(response);
            boolean isLive = !events.isEmpty() && events.get(0) == revision;
            String content = events.isEmpty() ? "" : " through " + relative(events.getLast());
            parts.add(kindOf(response) + (isLive ? " at their revision" : content + " at " + relative(revision)));
        }
        return counted(parts);
    }

    private static String kindOf(JsonObject response) {
        if (response.has("created")) {
            return response.has("canceled") ? "refused" : "created";
        } else if (response.has("events")) {
            return response.has("fragment") ? "fragment" : "events";
        }
        return response.has("canceled") ? "canceled" : "progress";
    }

    /** Names the kinds of response after whose header an event of that or an earlier revision has followed. */
    private static String describeResuming(List<JsonObject> responses) {
        List<String> kinds = new ArrayList<>();
        long nextEvent = Long.MAX_VALUE;
        for (int i = responses.size() - 1; i >= 0; i--) {
            JsonObject response = responses.get(i);
            if (revisionOf(response) >= nextEvent && !kinds.contains(kindOf(response))) {
                kinds.add(0, kindOf(response));
            }
            nextEvent = eventRevisionsOf(response).stream().findFirst().orElse(nextEvent);
        }
        return kinds.isEmpty() ? "misses nothing" : "misses events after " + String.join(" and ", kinds);
    }

    /** Gives a run of equal texts once, with its length. */
    static String counted(List<String> texts) {
        List<String> runs = new ArrayList<>();
        for (int start = 0, end = 1; start < texts.size(); start = end++) {
            while (end < texts.size() && texts.get(end).equals(texts.get(start))) {
                end++;
            }
            runs.add((end - start > 1 ? end - start + " times " : "") + texts.get(start));
        }
        return runs.isEmpty() ? Transcript.ABSENT : String.join(", ", runs);
    }
}
