package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/** Turns a stored object into a manifest that {@code kubectl apply} takes, also if the object was deleted. */
public final class Manifest {
    /**
     * Set by the API server. The owners have new ids by now: with the old ones, the object would be deleted at once.
     */
    private static final List<String> SERVER_METADATA = List.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "deletionTimestamp",
            "finalizers",
            "generation",
            "managedFields",
            "ownerReferences",
            "resourceVersion",
            "selfLink",
            "uid");

    private static final List<String> SERVER_ANNOTATIONS =
            List.of("deployment.kubernetes.io/revision", "kubectl.kubernetes.io/last-applied-configuration");
    /** With these, a claim counts as lost if its volume is not bound to it already. */
    private static final List<String> BINDING_ANNOTATIONS =
            List.of("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller");
    /** The labels by which a job finds its pods. They contain its id. */
    private static final List<String> JOB_LABELS =
            List.of("batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name", "controller-uid", "job-name");

    private Manifest() {}

    /** Returns a copy of the object without what the API server sets. */
    public static JsonObject of(JsonObject object) {
        JsonObject manifest = object.deepCopy();
        manifest.remove("status");
        MessageDecoder.unknownFields(manifest).forEach(manifest::remove);
        ServedVersion.convert(manifest);
        JsonObject metadata = child(manifest, "metadata");
        SERVER_METADATA.forEach(metadata::remove);
        removeAll(metadata, "annotations", SERVER_ANNOTATIONS);
        JsonObject spec = child(manifest, "spec");
        switch (manifest.get("kind").getAsString()) {
            case "Job" -> forgetPods(metadata, spec);
            case "PersistentVolume" -> List.of("uid", "resourceVersion").forEach(child(spec, "claimRef")::remove);
            case "PersistentVolumeClaim" -> removeAll(metadata, "annotations", BINDING_ANNOTATIONS);
            case "Pod" -> List.of("nodeName", "ephemeralContainers").forEach(spec::remove);
            case "Secret" -> forgetAccount(manifest, metadata);
            default -> {}
        }
        removeNulls(manifest);
        return manifest;
    }

    /** The account has a new id. Its old token is invalid, and the controller would delete a Secret with the old id. */
    private static void forgetAccount(JsonObject secret, JsonObject metadata) {
        if (JsonFields.text(secret, "type").equals("kubernetes.io/service-account-token")) {
            removeAll(metadata, "annotations", List.of("kubernetes.io/service-account.uid"));
            removeAll(secret, "data", List.of("token"));
        }
    }

    private static void forgetPods(JsonObject metadata, JsonObject spec) {
        if (spec.has("manualSelector") && spec.get("manualSelector").getAsBoolean()) {
            return;
        }
        spec.remove("selector");
        removeAll(metadata, "labels", JOB_LABELS);
        removeAll(child(child(spec, "template"), "metadata"), "labels", JOB_LABELS);
    }

    private static void removeAll(JsonObject object, String name, List<String> fields) {
        JsonObject inner = child(object, name);
        fields.forEach(inner::remove);
        if (inner.isEmpty()) {
            object.remove(name);
        }
    }

    /** A null in a manifest deletes a field that another manager has set. */
    private static void removeNulls(JsonElement element) {
        if (element instanceof JsonObject object) {
            object.entrySet().removeIf(field -> field.getValue().isJsonNull());
            object.entrySet().forEach(field -> removeNulls(field.getValue()));
        } else if (element instanceof JsonArray list) {
            list.forEach(Manifest::removeNulls);
        }
    }
}
