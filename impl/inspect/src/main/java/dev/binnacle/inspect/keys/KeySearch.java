package dev.binnacle.inspect.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.inspect.kubernetes.EncryptionKeys;
import dev.binnacle.inspect.kubernetes.KubernetesKey;
import dev.binnacle.inspect.kubernetes.ResourceNames;
import dev.binnacle.inspect.kubernetes.StoredValue;
import dev.binnacle.inspect.source.InspectionException;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the keys that a user means: a key, a folder that ends with a slash, or an object as kubectl names it. */
public final class KeySearch {
    private static final String KUBERNETES_ROOT = "/registry/";
    private static final int MATCHES_MAX = 10_000;
    private static final int NAMED = 1;
    private static final int RELATIVE = 2;
    private static final int EXACT = 3;

    private final String text;
    private int precision;
    private final TreeMap<String, Match> matches = new TreeMap<>();

    private KeySearch(String text) {
        this.text = text;
    }

    /**
     * A key that was found.
     *
     * @param value its newest version that is not a deletion; null if that is compacted
     * @param deletion the deletion after it; null if the key exists
     */
    public record Match(
            String key,
            @Nullable StoredRecord value,
            @Nullable StoredRecord deletion) {}

    /** Returns the keys that match most precisely, in order, as they were at revision {@code atRevision}. */
    public static List<Match> find(Source source, String text, long atRevision) throws IOException {
        List<Match> matches = new ArrayList<>(search(source, text, atRevision));
        int slash = text.indexOf('/');
        if (matches.isEmpty() && slash > 0 && !text.endsWith("/")) {
            for (String resource : customResources(source, text.substring(0, slash))) {
                matches.addAll(search(source, resource + text.substring(slash), atRevision));
            }
        }
        return matches;
    }

    /** The short name and the kind of a custom resource are known only to its definition. */
    private static Set<String> customResources(Source source, String type) throws IOException {
        Set<String> resources = new TreeSet<>();
        source.forEachRecord(record -> {
            if (!record.isDeletion() && new String(record.key(), UTF_8).contains("/customresourcedefinitions/")) {
                StoredValue definition = StoredValue.of(record.key(), record.value(), EncryptionKeys.NONE);
                ResourceNames.customResource(type, definition.content()).ifPresent(resources::add);
            }
        });
        return resources;
    }

    private static List<Match> search(Source source, String text, long atRevision) throws IOException {
        KeySearch search = new KeySearch(text);
        source.forEachRecord(record -> {
            if (record.main() <= atRevision) {
                search.add(record);
            }
        });
        return List.copyOf(search.matches.values());
    }

    private void add(StoredRecord record) throws IOException {
        String key = new String(record.key(), UTF_8);
        int found = precisionOf(key);
        if (found == 0 || found < precision) {
            return;
        }
        if (found > precision) {
            matches.clear();
            precision = found;
        }
        Match before = matches.get(key);
        matches.put(
                key,
                record.isDeletion()
                        ? new Match(key, before == null ? null : before.value, record)
                        : new Match(key, record, null));
        if (matches.size() > MATCHES_MAX) {
            throw new InspectionException(
                    "more than " + MATCHES_MAX + " keys match '" + text + "': name a smaller folder");
        }
    }

    private int precisionOf(String key) {
        if (text.endsWith("/")) {
            return key.startsWith(text) ? EXACT : key.startsWith(KUBERNETES_ROOT + text) ? RELATIVE : 0;
        }
        if (key.endsWith(text)) {
            if (key.length() == text.length()) {
                return EXACT;
            }
            if (key.length() == KUBERNETES_ROOT.length() + text.length() && key.startsWith(KUBERNETES_ROOT)) {
                return RELATIVE;
            }
        }
        return isNameOf(key) && KubernetesKey.of(key).isCalled(text) ? NAMED : 0;
    }

    /** A cheap test that most keys fail. */
    private boolean isNameOf(String key) {
        int slash = text.lastIndexOf('/');
        return slash > 0 && key.endsWith(text.substring(slash));
    }
}
