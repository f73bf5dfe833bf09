package dev.binnacle.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import dev.binnacle.inspect.kubernetes.KubernetesKey;
import dev.binnacle.inspect.kubernetes.Manifest;
import dev.binnacle.inspect.kubernetes.NamespaceManifests;
import dev.binnacle.inspect.source.InspectionException;
import dev.binnacle.inspect.source.NotFoundException;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prints the manifests of a namespace and its objects, as they were before its deletion began. */
final class NamespaceView {
    private static final int OBJECTS_MAX = 100_000;

    private final Source source;
    private final ValueFormat format;
    private final String namespace;
    /** The revision at which the last deletion began, or the first one known of it; 0 if there is none. */
    private long deletionRevision;

    private boolean isKnown;
    private boolean isAlive;

    private record StoredObject(StoredRecord record, JsonObject content) {}

    NamespaceView(Source source, ValueFormat format, String namespace) {
        this.source = source;
        this.format = format;
        this.namespace = namespace;
    }

    /** Prints nothing unless it can print everything. What it has left out goes to {@code err}. */
    void print(long atRevision, PrintStream out, PrintStream err) throws IOException {
        long revision = lastRevisionAlive(atRevision);
        List<StoredObject> objects = new ArrayList<>();
        for (StoredRecord record : recordsAt(revision).values()) {
            objects.add(new StoredObject(record, format.kubernetesObject(record)));
        }
        NamespaceManifests manifests = new NamespaceManifests(
                objects.stream().map(StoredObject::content).toList());
        List<StoredObject> restored = objects.stream()
                .filter(object -> !manifests.isCreatedByController(object.content)
                        && !NamespaceManifests.isBeingDeleted(object.content))
                .sorted(Comparator.comparing(StoredObject::content, NamespaceManifests.order()))
                .toList();
        restored.forEach(object -> out.print(format.document(object.record, format.text(Manifest.of(object.content)))));
        err.println(restored.size() + " objects of namespace " + namespace + " at revision " + revision + "; left out"
                + " are events, and " + (objects.size() - restored.size()) + " that controllers create or delete");
        if (isAlive && deletionRevision > 0) {
            err.println("The namespace was deleted and created again. '--at " + (deletionRevision - 1)
                    + "' prints the objects that it had before.");
        }
    }

    private long lastRevisionAlive(long atRevision) throws IOException {
        byte[] suffix = ("/namespaces/" + namespace).getBytes(UTF_8);
        source.forEachRecord(record -> {
            if (record.main() <= atRevision && record.key().length >= suffix.length && isNamespace(keyOf(record))) {
                addVersionOfNamespace(record);
            }
        });
        long revision = isAlive ? Math.min(atRevision, source.revision()) : deletionRevision - 1;
        if (!isKnown) {
            throw new NotFoundException(source.name() + " has no namespace '" + namespace + "'"
                    + (source.compactedRevision() > 0 ? ": if it was deleted, use a backup from before that" : ""));
        }
        if (revision < source.compactedRevision()) {
            throw new NotFoundException("the objects of namespace " + namespace + " at revision " + revision
                    + " are compacted: use a backup from before its deletion");
        }
        return revision;
    }

    private void addVersionOfNamespace(StoredRecord record) throws IOException {
        boolean wasAlive = isAlive || !isKnown;
        isKnown = true;
        isAlive = !record.isDeletion() && !NamespaceManifests.isBeingDeleted(format.kubernetesObject(record));
        if (wasAlive && !isAlive) {
            deletionRevision = record.main();
        }
    }

    private Map<String, StoredRecord> recordsAt(long revision) throws IOException {
        Map<String, StoredRecord> records = new TreeMap<>();
        source.forEachRecord(record -> {
            String key = keyOf(record);
            if (record.main() > revision || !(isNamespace(key) || isInNamespace(key))) {
                return;
            }
            if (record.isDeletion()) {
                records.remove(key);
            } else if (records.put(key, record) == null && records.size() > OBJECTS_MAX) {
                throw new InspectionException("namespace " + namespace + " has more than " + OBJECTS_MAX
                        + " objects: print its folders one by one with --manifest");
            }
        });
        return records;
    }

    private boolean isNamespace(String key) {
        return key.endsWith(namespace)
                && KubernetesKey.isOfKubernetes(key)
                && KubernetesKey.of(key).equals(new KubernetesKey("namespaces", "", namespace));
    }

    private boolean isInNamespace(String key) {
        if (!key.contains(namespace) || !KubernetesKey.isOfKubernetes(key)) {
            return false;
        }
        KubernetesKey parts = KubernetesKey.of(key);
        return parts.namespace().equals(namespace) && !parts.resource().equals("events");
    }

    private static String keyOf(StoredRecord record) {
        return new String(record.key(), UTF_8);
    }
}
