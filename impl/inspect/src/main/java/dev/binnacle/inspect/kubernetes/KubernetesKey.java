package dev.binnacle.inspect.kubernetes;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parts of a key. Keys of other programs have their first two folders in place of resource and namespace.
 *
 * @param resource such as {@code deployments}, or {@code certificates.cert-manager.io} for a custom one
 * @param namespace empty for an object without one
 */
public record KubernetesKey(String resource, String namespace, String name) {
    /** The default of {@code kube-apiserver --etcd-prefix}, and those of OpenShift. */
    private static final List<String> ROOTS = List.of("/registry/", "/kubernetes.io/", "/openshift.io/");

    /** Resources that are stored under another name than the API has. */
    private static final Map<String, String> RENAMED = Map.of(
            "minions",
            "nodes",
            "ingress",
            "ingresses",
            "specs",
            "services",
            "controllers",
            "replicationcontrollers",
            "podsecuritypolicy",
            "podsecuritypolicies");

    public static boolean isOfKubernetes(String key) {
        return ROOTS.stream().anyMatch(key::startsWith);
    }

    public static KubernetesKey of(String key) {
        for (String root : ROOTS) {
            if (key.startsWith(root)) {
                return ofPath(key.substring(root.length()).split("/", -1));
            }
        }
        String[] parts = key.split("/", -1);
        int first = key.startsWith("/") ? 1 : 0;
        int folders = parts.length - 1 - first;
        return new KubernetesKey(
                folders > 0 ? parts[first] : "", folders > 1 ? parts[first + 1] : "", parts[parts.length - 1]);
    }

    /**
     * Built-in resources are stored as {@code pods/NAMESPACE/NAME}, custom ones as {@code GROUP/RESOURCE/...}. Another
     * API server on the same etcd puts its own name before the group.
     */
    private static KubernetesKey ofPath(String[] parts) {
        int groups = 0;
        while (parts[groups].contains(".") && groups < parts.length - 2) {
            groups++;
        }
        boolean isService = parts.length > 2 && parts[0].equals("services");
        int at = isService ? 1 : groups;
        String resource = RENAMED.getOrDefault(parts[at], parts[at]) + (groups > 0 ? "." + parts[groups - 1] : "");
        int rest = parts.length - at - 1;
        return new KubernetesKey(
                resource,
                rest > 1 ? parts[at + 1] : "",
                String.join("/", Arrays.asList(parts).subList(at + (rest > 1 ? 2 : 1), parts.length)));
    }

    /** Whether the object is the one that {@code kubectl} calls {@code type/name}, or {@code type/namespace/name}. */
    public boolean isCalled(String text) {
        String[] parts = text.split("/", -1);
        return (parts.length == 2 || (parts.length == 3 && parts[1].equals(namespace)))
                && parts[parts.length - 1].equals(name)
                && ResourceNames.isNameOf(parts[0].toLowerCase(Locale.ROOT), resource);
    }
}
