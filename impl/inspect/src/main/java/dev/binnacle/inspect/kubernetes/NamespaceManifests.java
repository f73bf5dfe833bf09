package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;
import static dev.binnacle.inspect.kubernetes.JsonFields.children;
import static dev.binnacle.inspect.kubernetes.JsonFields.text;

import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides which objects of a namespace are created again, and in which order. */
public final class NamespaceManifests {
    /** Stands for all other kinds, those of custom resources included. */
    private static final String OTHERS = "";

    /** What is needed comes before what needs it. A new quota refuses objects until its controller has counted. */
    private static final List<String> ORDER = List.of(
            "Namespace",
            "NetworkPolicy",
            "LimitRange",
            "Secret",
            "ConfigMap",
            "PersistentVolumeClaim",
            "Service",
            "Role",
            "ServiceAccount",
            "RoleBinding",
            OTHERS,
            "Deployment",
            "StatefulSet",
            "DaemonSet",
            "ReplicaSet",
            "ReplicationController",
            "CronJob",
            "Job",
            "Pod",
            "HorizontalPodAutoscaler",
            "Ingress",
            "ResourceQuota");

    /** What the controllers of Kubernetes create again. Others, such as Secrets and volumes, may have data. */
    private static final Set<String> DERIVED_KINDS = Set.of(
            "ControllerRevision",
            "DaemonSet",
            "Deployment",
            "EndpointSlice",
            "Job",
            "Pod",
            "ReplicaSet",
            "ResourceClaim",
            "StatefulSet");

    private final Set<String> ids = new HashSet<>();
    private final Set<String> servicesWithSelector = new HashSet<>();
    private boolean hasPodWithoutController;

    /** @param objects all of the namespace, as they were stored */
    public NamespaceManifests(Collection<JsonObject> objects) {
        objects.forEach(object -> ids.add(text(child(object, "metadata"), "uid")));
        for (JsonObject object : objects) {
            if (kind(object).equals("Service")
                    && !child(child(object, "spec"), "selector").isEmpty()) {
                servicesWithSelector.add(name(object));
            }
            hasPodWithoutController |= kind(object).equals("Pod") && !hasController(object);
        }
    }

    public static Comparator<JsonObject> order() {
        return Comparator.comparingInt(object -> ORDER.indexOf(ORDER.contains(kind(object)) ? kind(object) : OTHERS));
    }

    public static boolean isBeingDeleted(JsonObject object) {
        return !text(child(object, "metadata"), "deletionTimestamp").isEmpty();
    }

    /** Whether a controller creates the object, so that a manifest would duplicate it or collide with it. */
    public boolean isCreatedByController(JsonObject object) {
        return switch (kind(object)) {
            case "ConfigMap" -> name(object).equals("kube-root-ca.crt");
            case "Endpoints" -> servicesWithSelector.contains(name(object));
            case "EndpointSlice" ->
                !children(child(object, "metadata"), "ownerReferences").isEmpty();
            // A pod is refused until its account exists.
            case "ServiceAccount" -> name(object).equals("default") && isBlank(object) && !hasPodWithoutController;
            default -> DERIVED_KINDS.contains(kind(object)) && hasController(object);
        };
    }

    private static boolean isBlank(JsonObject object) {
        JsonObject manifest = Manifest.of(object);
        return Set.of("apiVersion", "kind", "metadata").containsAll(manifest.keySet())
                && Set.of("name", "namespace")
                        .containsAll(child(manifest, "metadata").keySet());
    }

    private boolean hasController(JsonObject object) {
        return children(child(object, "metadata"), "ownerReferences").stream()
                .anyMatch(owner -> text(owner, "controller").equals("true")
                        && (ids.contains(text(owner, "uid")) || kind(owner).equals("Node")));
    }

    private static String kind(JsonObject object) {
        return text(object, "kind");
    }

    private static String name(JsonObject object) {
        return text(child(object, "metadata"), "name");
    }
}
