package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;
import static dev.binnacle.inspect.kubernetes.JsonFields.children;
import static dev.binnacle.inspect.kubernetes.JsonFields.move;
import static dev.binnacle.inspect.kubernetes.JsonFields.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts an object from a version that is stored but no longer served. Every CustomResourceDefinition is stored as
 * {@code v1beta1}; other objects keep the version of the release that last wrote them.
 */
final class ServedVersion {
    /** Groups whose version {@code v1} takes the fields of the earlier ones, or those that are converted here. */
    private static final Set<String> GROUPS = Set.of(
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "apiregistration.k8s.io",
            "apps",
            "batch",
            "flowcontrol.apiserver.k8s.io",
            "policy",
            "rbac.authorization.k8s.io",
            "storagemigration.k8s.io");

    /** In other groups, newer kinds are still served as beta versions. */
    private static final Map<String, String> VERSIONS_BY_KIND = Map.ofEntries(
            Map.entry("CSIDriver", "storage.k8s.io/v1"),
            Map.entry("CSINode", "storage.k8s.io/v1"),
            Map.entry("CSIStorageCapacity", "storage.k8s.io/v1"),
            Map.entry("ClusterTrustBundle", "certificates.k8s.io/v1"),
            Map.entry("DaemonSet", "apps/v1"),
            Map.entry("Deployment", "apps/v1"),
            Map.entry("DeviceClass", "resource.k8s.io/v1"),
            Map.entry("IPAddress", "networking.k8s.io/v1"),
            Map.entry("Ingress", "networking.k8s.io/v1"),
            Map.entry("IngressClass", "networking.k8s.io/v1"),
            Map.entry("Lease", "coordination.k8s.io/v1"),
            Map.entry("NetworkPolicy", "networking.k8s.io/v1"),
            Map.entry("PriorityClass", "scheduling.k8s.io/v1"),
            Map.entry("ReplicaSet", "apps/v1"),
            Map.entry("RuntimeClass", "node.k8s.io/v1"),
            Map.entry("ServiceCIDR", "networking.k8s.io/v1"),
            Map.entry("StorageClass", "storage.k8s.io/v1"),
            Map.entry("VolumeAttachment", "storage.k8s.io/v1"),
            Map.entry("VolumeAttributesClass", "storage.k8s.io/v1"));

    /** Versions whose kinds all have the same fields in a later one. */
    private static final Map<String, String> SUCCESSORS =
            Map.of("autoscaling/v2beta2", "autoscaling/v2", "resource.k8s.io/v1beta2", "resource.k8s.io/v1");

    private ServedVersion() {}

    static void convert(JsonObject object) {
        String stored = text(object, "apiVersion");
        String kind = text(object, "kind");
        String served = servedVersion(stored, kind);
        if (served.equals(stored)) {
            return;
        }
        object.addProperty("apiVersion", served);
        JsonObject spec = child(object, "spec");
        switch (kind) {
            case "CustomResourceDefinition" -> convertDefinition(spec);
            case "Ingress" -> convertIngress(spec);
            case "DaemonSet", "Deployment" ->
                List.of("templateGeneration", "rollbackTo").forEach(spec::remove);
            case "PriorityLevelConfiguration" -> {
                JsonObject limited = child(spec, "limited");
                move(limited, "assuredConcurrencyShares", limited, "nominalConcurrencyShares");
            }
            default -> {}
        }
    }

    private static String servedVersion(String stored, String kind) {
        String successor = SUCCESSORS.get(stored);
        if (successor != null) {
            return successor;
        }
        boolean isBuiltIn = KubernetesTypes.get().typeOf(stored, kind).isPresent();
        if (!isBuiltIn || !stored.contains("/v1beta")) {
            return stored;
        }
        String group = stored.substring(0, stored.indexOf('/'));
        return GROUPS.contains(group) ? group + "/v1" : VERSIONS_BY_KIND.getOrDefault(kind, stored);
    }

    /** {@code v1beta1} has once what is the same for all versions of the resource. */
    private static void convertDefinition(JsonObject spec) {
        if (children(spec, "versions").isEmpty()) {
            JsonObject only = new JsonObject();
            move(spec, "version", only, "name");
            only.addProperty("served", true);
            only.addProperty("storage", true);
            JsonArray versions = new JsonArray();
            versions.add(only);
            spec.add("versions", versions);
        }
        spec.remove("version");
        move(spec, "validation", spec, "schema");
        for (String field : List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
            JsonElement shared = spec.remove(field);
            if (shared != null && !shared.isJsonNull()) {
                children(spec, "versions").forEach(version -> version.add(field, shared.deepCopy()));
            }
        }
        boolean keepsUnknownFields = text(spec, "preserveUnknownFields").equals("true");
        spec.remove("preserveUnknownFields");
        for (JsonObject version : children(spec, "versions")) {
            children(version, "additionalPrinterColumns")
                    .forEach(column -> move(column, "JSONPath", column, "jsonPath"));
            if (keepsUnknownFields) {
                keepUnknownFields(version);
            }
        }
        JsonObject conversion = child(spec, "conversion");
        if (conversion.has("webhookClientConfig")) {
            JsonObject webhook = new JsonObject();
            move(conversion, "webhookClientConfig", webhook, "clientConfig");
            move(conversion, "conversionReviewVersions", webhook, "conversionReviewVersions");
            conversion.add("webhook", webhook);
        }
    }

    private static void keepUnknownFields(JsonObject version) {
        JsonObject root = child(child(version, "schema"), "openAPIV3Schema");
        root.addProperty("type", "object");
        root.addProperty("x-kubernetes-preserve-unknown-fields", true);
        JsonObject schema = new JsonObject();
        schema.add("openAPIV3Schema", root);
        version.add("schema", schema);
    }

    private static void convertIngress(JsonObject spec) {
        move(spec, "backend", spec, "defaultBackend");
        convertBackend(child(spec, "defaultBackend"));
        for (JsonObject rule : children(spec, "rules")) {
            for (JsonObject path : children(child(rule, "http"), "paths")) {
                convertBackend(child(path, "backend"));
                if (!path.has("pathType")) {
                    path.addProperty("pathType", "ImplementationSpecific");
                }
            }
        }
    }

    private static void convertBackend(JsonObject backend) {
        JsonObject service = new JsonObject();
        JsonObject port = new JsonObject();
        boolean isNamed = backend.get("servicePort") instanceof JsonPrimitive value && value.isString();
        move(backend, "serviceName", service, "name");
        move(backend, "servicePort", port, isNamed ? "name" : "number");
        if (!text(service, "name").isEmpty()) {
            service.add("port", port);
            backend.add("service", service);
        }
    }
}
