package dev.binnacle.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The base packages from the lowest layer up, and the layers that each may use. */
enum Layer {
    CI,
    NOTICES,
    CLI,
    LOCAL,
    RAFT,
    STATEMACHINE,
    STORE,
    HISTORY,
    CHECKER,
    SPEC,
    REPORTS,
    WAL_FORMAT,
    WAL_LOG,
    WAL_DISK,
    WAL_CHRONICLE,
    BACKEND,
    BACKUP,
    TLS,
    TRANSPORT,
    REPLICATION,
    ETCD,
    DIAGNOSIS,
    TRANSLATION,
    CLUSTER,
    CONFIG,
    DATADIR,
    INSPECT,
    NODE,
    SERVER,
    BACKUPCOMMANDS,
    SIMULATION,
    MUTATION,
    HARNESS,
    FAULTS,
    TESTING;

    private List<Layer> dependencies() {
        return switch (this) {
            case STORE -> List.of(STATEMACHINE);
            case REPLICATION -> List.of(RAFT, STATEMACHINE, WAL_FORMAT, WAL_LOG, WAL_CHRONICLE, TRANSPORT);
            case CI, NOTICES, CLI, LOCAL, RAFT, STATEMACHINE, HISTORY, TLS, DIAGNOSIS -> List.of();
            case SPEC -> List.of(CLI, RAFT);
            case REPORTS -> List.of(CLI);
            case CHECKER -> List.of(HISTORY);
            case WAL_FORMAT -> List.of(RAFT);
            case WAL_LOG -> List.of(RAFT, WAL_FORMAT);
            case BACKEND -> List.of(STATEMACHINE, STORE);
            case BACKUP -> List.of(CLI, STATEMACHINE, STORE, BACKEND);
            case BACKUPCOMMANDS ->
                replicationAnd(CLI, STORE, WAL_FORMAT, BACKEND, BACKUP, ETCD, INSPECT, CONFIG, DATADIR);
            case ETCD -> List.of(STATEMACHINE, STORE, TLS);
            case TRANSLATION -> List.of(ETCD, CHECKER);
            case CLUSTER -> List.of(LOCAL, ETCD);
            case INSPECT -> List.of(STATEMACHINE, CLI, STORE, BACKEND, BACKUP, TLS, ETCD, DIAGNOSIS, DATADIR);
            case WAL_DISK -> List.of(WAL_FORMAT);
            case WAL_CHRONICLE -> List.of(RAFT, WAL_FORMAT, WAL_LOG, WAL_DISK);
            case TRANSPORT -> List.of(RAFT, TLS);
            case SIMULATION -> ofNodeAnd(NODE, HISTORY, CHECKER, TRANSLATION, SPEC);
            case MUTATION -> List.of(CLI, SIMULATION, SPEC);
            case HARNESS -> List.of(LOCAL, HISTORY, CHECKER);
            case FAULTS ->
                List.of(CLI, LOCAL, CLUSTER, STORE, BACKUP, HARNESS, HISTORY, CHECKER, ETCD, TRANSLATION, REPORTS);
            case TESTING -> ofTesting();
            case CONFIG -> List.of(CLI, REPLICATION, TLS, RAFT, BACKUP, TRANSPORT, ETCD);
            case DATADIR ->
                replicationAnd(RAFT, STORE, WAL_FORMAT, WAL_LOG, WAL_CHRONICLE, BACKEND, BACKUP, ETCD, CONFIG);
            case NODE ->
                replicationAnd(
                        CLI,
                        RAFT,
                        STORE,
                        WAL_FORMAT,
                        WAL_LOG,
                        BACKEND,
                        BACKUP,
                        TRANSPORT,
                        ETCD,
                        DIAGNOSIS,
                        CONFIG,
                        DATADIR);
            case SERVER -> ofNodeAnd(NODE, TLS);
        };
    }

    private static List<Layer> ofTesting() {
        return replicationAnd(
                CLI,
                HISTORY,
                CHECKER,
                TRANSLATION,
                TLS,
                TRANSPORT,
                ETCD,
                LOCAL,
                CLUSTER,
                CONFIG,
                DATADIR,
                NODE,
                SERVER,
                BACKUPCOMMANDS);
    }

    private static List<Layer> replicationAnd(Layer... others) {
        return Stream.concat(Stream.of(STATEMACHINE, REPLICATION), Stream.of(others))
                .toList();
    }

    /** Returns the layers that a member may use, and others. */
    private static List<Layer> ofNodeAnd(Layer... others) {
        return Stream.concat(NODE.dependencies().stream(), Stream.of(others)).toList();
    }

    /** This layer's packages in ArchUnit's notation. */
    String packages() {
        return "dev.binnacle." + name().toLowerCase(Locale.ROOT).replace('_', '.') + "..";
    }

    static String[] packagesOf(Layer... layers) {
        return Arrays.stream(layers).map(Layer::packages).toArray(String[]::new);
    }

    ArchRule usesOnlyLowerLayers() {
        List<Layer> dependencies = dependencies();
        Layer[] others = Stream.of(values())
                .filter(other -> other != this && !dependencies.contains(other))
                .toArray(Layer[]::new);
        return noClasses()
                .that()
                .resideInAPackage(packages())
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packagesOf(others))
                .allowEmptyShould(true);
    }
}
