package dev.binnacle.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.binnacle.inspect.keys.Folder;
import dev.binnacle.inspect.keys.KeyIndex;
import dev.binnacle.inspect.keys.StateSummary;
import dev.binnacle.inspect.kubernetes.KubernetesKey;
import dev.binnacle.inspect.source.Source;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The summary of a state as JSON, for scripts and for the page. Sizes are in bytes. */
final class SummaryJson {
    private static final int GROUPS_MAX = 100_000;
    private static final int GROUPS_LISTED_MAX = 1500;
    private static final int RESOURCES_IN_RATES = 7;

    private final StateSummary summary;
    private final KeyIndex keys;

    SummaryJson(StateSummary summary) {
        this.summary = summary;
        this.keys = summary.keys();
    }

    JsonObject of(Folder.Limits limits, int topMax) {
        Source source = summary.source();
        JsonObject json = new JsonObject();
        json.addProperty("source", source.name());
        json.addProperty("format", source.format());
        json.addProperty("revision", source.revision());
        addTime(json, source.revision());
        json.addProperty("compactedRevision", source.compactedRevision());
        json.addProperty("keys", keys.currentCount());
        json.addProperty("newestBytes", keys.currentBytes());
        json.addProperty("storedBytes", keys.storedBytes());
        json.addProperty("fileBytes", source.fileBytes());
        json.addProperty("freeBytes", summary.freeBytes());
        json.addProperty("freeBytesAfterCompaction", summary.freeBytesAfterCompaction());
        json.add("tree", folder(Folder.tree(keys, limits)));
        json.add("groups", groups());
        json.add("largest", keyList(keys.top(topMax, keys::currentBytes)));
        json.add("mostChanged", keyList(keys.top(topMax, key -> keys.isDeleted(key) ? 0 : keys.version(key))));
        json.add("rates", rates());
        return json;
    }

    private void addTime(JsonObject json, long revision) {
        summary.clock().timeOf(revision).map(Instant::toString).ifPresent(time -> json.addProperty("time", time));
    }

    private JsonObject folder(Folder folder) {
        JsonObject json = new JsonObject();
        json.addProperty("name", folder.name());
        json.addProperty("keys", folder.keyCount());
        json.addProperty("newestBytes", folder.currentBytes());
        json.addProperty("storedBytes", folder.storedBytes());
        json.addProperty("revision", folder.revision());
        addTime(json, folder.revision());
        if (!folder.folders().isEmpty()) {
            JsonArray folders = new JsonArray();
            folder.folders().forEach(child -> folders.add(folder(child)));
            json.add("folders", folders);
        }
        if (folder.omittedCount() > 0) {
            json.addProperty("omittedFolders", folder.omittedCount());
            json.addProperty("omittedBytes", folder.omittedBytes());
        }
        return json;
    }

    /** Sizes by resource and namespace. Small groups are joined to one for each resource. */
    private JsonArray groups() {
        Map<KubernetesKey, long[]> sizes = new HashMap<>();
        for (int key = 0; key < keys.count(); key++) {
            KubernetesKey parts = KubernetesKey.of(keys.name(key));
            KubernetesKey group = new KubernetesKey(parts.resource(), parts.namespace(), "");
            if (sizes.size() >= GROUPS_MAX && !sizes.containsKey(group)) {
                group = others(group);
            }
            add(sizes, group, keys.isDeleted(key) ? 0 : 1, keys.storedBytes(key));
        }
        List<Map.Entry<KubernetesKey, long[]>> largest = sizes.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<KubernetesKey, long[]> group) -> group.getValue()[1])
                        .reversed())
                .toList();
        Map<KubernetesKey, long[]> listed = new HashMap<>();
        for (int index = 0; index < largest.size(); index++) {
            KubernetesKey group = largest.get(index).getKey();
            long[] size = largest.get(index).getValue();
            add(listed, index < GROUPS_LISTED_MAX ? group : others(group), size[0], size[1]);
        }
        JsonArray groups = new JsonArray();
        listed.forEach((group, size) -> {
            JsonObject json = new JsonObject();
            json.addProperty("resource", group.resource());
            json.addProperty("namespace", group.namespace());
            json.addProperty("keys", size[0]);
            json.addProperty("storedBytes", size[1]);
            groups.add(json);
        });
        return groups;
    }

    private static KubernetesKey others(KubernetesKey group) {
        return new KubernetesKey(group.resource(), "(others)", "");
    }

    private static void add(Map<KubernetesKey, long[]> sizes, KubernetesKey group, long keyCount, long bytes) {
        long[] size = sizes.computeIfAbsent(group, missing -> new long[2]);
        size[0] += keyCount;
        size[1] += bytes;
    }

    JsonArray keyList(List<Integer> numbers) {
        JsonArray list = new JsonArray();
        for (int number : numbers) {
            JsonObject key = new JsonObject();
            key.addProperty("key", keys.name(number));
            key.addProperty("newestBytes", keys.currentBytes(number));
            key.addProperty("storedBytes", keys.storedBytes(number));
            key.addProperty("changes", keys.version(number));
            key.addProperty("revision", keys.revision(number));
            if (keys.isDeleted(number)) {
                key.addProperty("deleted", true);
            }
            list.add(key);
        }
        return list;
    }

    /** The number of writes in equal ranges of revisions, for the resources with the most. */
    private JsonObject rates() {
        JsonObject json = new JsonObject();
        long first = summary.rates().firstRevision();
        long width = summary.rates().rangeRevisions();
        json.addProperty("firstRevision", first);
        json.addProperty("rangeRevisions", width);
        int rangeCount = Math.toIntExact(Math.max(0, (summary.source().revision() - first) / width + 1));
        times(first, width, rangeCount).ifPresent(times -> json.add("epochSeconds", times));
        JsonObject writes = new JsonObject();
        summary.rates().most(RESOURCES_IN_RATES).forEach((resource, counts) -> {
            JsonArray values = new JsonArray();
            for (int range = 0; range < Math.min(rangeCount, counts.length); range++) {
                values.add(counts[range]);
            }
            writes.add(resource, values);
        });
        json.add("writes", writes);
        return json;
    }

    /** When each range began, and the last one ended; empty if no object has a timestamp. */
    private Optional<JsonArray> times(long first, long width, int rangeCount) {
        Optional<Instant> end = summary.clock().timeOf(summary.source().revision());
        if (end.isEmpty()) {
            return Optional.empty();
        }
        Instant next = end.get();
        JsonArray times = new JsonArray();
        for (int range = rangeCount; range >= 0; range--) {
            next = summary.clock().timeOf(first + range * width).orElse(next);
            times.add(next.getEpochSecond());
        }
        Collections.reverse(times.asList());
        return Optional.of(times);
    }
}
