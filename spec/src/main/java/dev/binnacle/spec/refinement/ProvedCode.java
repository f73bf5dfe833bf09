package dev.binnacle.spec.refinement;

import java.util.List;

/** The code that is proved, each with its model and with the files that tie the two together. */
public enum ProvedCode {
    CORE("dev/binnacle/raft/", "raft", "core.proof", "progress.proof"),
    READS("dev/binnacle/raft/", "keyspace", "reads-code.proof"),
    WRITES("dev/binnacle/raft/", "keyspace", "writes-code.proof"),
    LEASES("dev/binnacle/store/", "lease", "leases-code.proof");

    private final String packagePrefix;
    private final String model;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> files;

    ProvedCode(String packagePrefix, String model, String... files) {
        this.packagePrefix = packagePrefix;
        this.model = model;
        this.files = List.of(files);
    }

    /** The classes that decide when a client is answered. */
    public static List<ProvedCode> gates() {
        return List.of(READS, WRITES, LEASES);
    }

    String packagePrefix() {
        return packagePrefix;
    }

    String model() {
        return model;
    }

    public List<String> files() {
        return files;
    }
}
