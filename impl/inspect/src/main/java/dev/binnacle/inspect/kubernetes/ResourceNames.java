package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;
import static dev.binnacle.inspect.kubernetes.JsonFields.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The names by which {@code kubectl} knows a resource: plural, singular, kind and short names. */
public final class ResourceNames {
    private static final Map<String, String> SHORT_NAMES = Map.ofEntries(
            Map.entry("cj", "cronjobs"),
            Map.entry("cm", "configmaps"),
            Map.entry("crd", "customresourcedefinitions"),
            Map.entry("crds", "customresourcedefinitions"),
            Map.entry("csr", "certificatesigningrequests"),
            Map.entry("deploy", "deployments"),
            Map.entry("ds", "daemonsets"),
            Map.entry("ep", "endpoints"),
            Map.entry("ev", "events"),
            Map.entry("hpa", "horizontalpodautoscalers"),
            Map.entry("ing", "ingresses"),
            Map.entry("ip", "ipaddresses"),
            Map.entry("limits", "limitranges"),
            Map.entry("netpol", "networkpolicies"),
            Map.entry("no", "nodes"),
            Map.entry("ns", "namespaces"),
            Map.entry("pc", "priorityclasses"),
            Map.entry("pdb", "poddisruptionbudgets"),
            Map.entry("po", "pods"),
            Map.entry("psp", "podsecuritypolicies"),
            Map.entry("pv", "persistentvolumes"),
            Map.entry("pvc", "persistentvolumeclaims"),
            Map.entry("quota", "resourcequotas"),
            Map.entry("rc", "replicationcontrollers"),
            Map.entry("rs", "replicasets"),
            Map.entry("sa", "serviceaccounts"),
            Map.entry("sc", "storageclasses"),
            Map.entry("sts", "statefulsets"),
            Map.entry("svc", "services"),
            Map.entry("vac", "volumeattributesclasses"));

    private ResourceNames() {}

    /**
     * @param type in lower case; may be followed by a version and a group, as in {@code deploy.v1.apps}
     * @param resource its plural, followed by its group if that is part of its keys
     */
    static boolean isNameOf(String type, String resource) {
        String plain = beforeDot(type);
        String own = beforeDot(resource);
        String plural = own.equals(resource) || resource.endsWith(".apiextensions.k8s.io")
                ? SHORT_NAMES.getOrDefault(plain, plain)
                : plain;
        boolean isName = own.equals(plural)
                || own.equals(plural + "s")
                || own.equals(plural + "es")
                || (plural.endsWith("y") && own.equals(plural.substring(0, plural.length() - 1) + "ies"));
        String group = resource.substring(own.length());
        String wantedGroup = type.substring(plain.length()).replaceFirst("^\\.v[0-9]+((alpha|beta)[0-9]+)?(?=\\.)", "");
        return isName && (group.isEmpty() || group.startsWith(wantedGroup));
    }

    /** Returns {@code PLURAL.GROUP} if {@code type} names the resource of this CustomResourceDefinition. */
    public static Optional<String> customResource(String type, JsonElement definition) {
        String plain = beforeDot(type).toLowerCase(Locale.ROOT);
        JsonObject spec = child(definition, "spec");
        JsonObject names = child(spec, "names");
        boolean isName = plain.equals(text(names, "singular"))
                || plain.equalsIgnoreCase(text(names, "kind"))
                || (names.get("shortNames") instanceof JsonArray list && list.contains(new JsonPrimitive(plain)));
        String resource = text(names, "plural") + "." + text(spec, "group");
        return isName && isNameOf(text(names, "plural") + type.substring(plain.length()), resource)
                ? Optional.of(resource)
                : Optional.empty();
    }

    private static String beforeDot(String name) {
        return name.contains(".") ? name.substring(0, name.indexOf('.')) : name;
    }
}
