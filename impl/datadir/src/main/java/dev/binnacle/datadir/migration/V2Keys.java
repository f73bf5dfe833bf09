package dev.binnacle.datadir.migration;

import dev.binnacle.etcd.datadir.V2Request;
import java.util.Set;
import java.util.TreeSet;

/** The keys that clients have created with the v2 API, as far as needed to know whether there are any. */
final class V2Keys {
    /** The directory of the keys of clients; members store their own data elsewhere. */
    private static final String CLIENT_DIRECTORY = "/1/";

    private final Set<String> paths;

    V2Keys(Set<String> paths) {
        this.paths = new TreeSet<>(paths);
    }

    void apply(V2Request request) {
        String path = request.getPath();
        if (!path.startsWith(CLIENT_DIRECTORY)) {
            return;
        }
        switch (request.getMethod()) {
            case "PUT", "POST" -> paths.add(path);
            case "DELETE" -> paths.removeIf(each -> each.equals(path) || each.startsWith(path + "/"));
            default -> {
                // other requests do not change keys
            }
        }
    }

    /** Without the internal directory. */
    Set<String> paths() {
        Set<String> names = new TreeSet<>();
        paths.forEach(path -> names.add(path.substring(CLIENT_DIRECTORY.length() - 1)));
        return names;
    }
}
