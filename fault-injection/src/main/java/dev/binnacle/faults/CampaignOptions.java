package dev.binnacle.faults;

import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.neighbour.NeighbourKind;
import dev.binnacle.faults.nemesis.UpgradeScenarioGenerator;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.faults.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code binnacle campaign}. */
final class CampaignOptions {
    /** What the command does. */
    enum Task {
        /** Runs the smoke campaign. */
        SMOKE,
        /** Runs the scenario of {@link DefaultCampaign}, for one seed or several. */
        DEFAULT,
        /** Runs scenarios from a file or from seeds. */
        SCENARIOS,
        KNOWN_ISSUES,
        DOCTOR,
        CLEAN,
        HELP
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "TASK",
            converter = TaskConverter.class,
            description = {
                "default: run one scenario of two minutes with all of the API, as --store does without options",
                "known-issues: run scenarios with known issues, and compare each verdict with the expected one",
                "doctor: show which faults are available on this machine, and the reasons for those that are not",
                "clean: remove what a crashed campaign left behind"
            })
    private @Nullable Task task;

    @Option(names = "--seed", paramLabel = "S", description = "generate a scenario from this seed")
    private @Nullable Long seed;

    @Option(names = "--runs", paramLabel = "N", description = "number of scenarios, with the seeds S, S+1, ...")
    private @Nullable Integer runs;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "duration of the load of each scenario (default: 30s; 58s with --previous)")
    private @Nullable Long durationNs;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "run the scenario in this file; other options apply to what it does not define")
    private @Nullable Path scenario;

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            split = ",",
            converter = WorkloadConverter.class,
            description = "run these workloads instead of random ones")
    private @Nullable List<String> workloads;

    @Option(names = "--rate", paramLabel = "N", description = "steps per second of all clients together (default: 200)")
    private @Nullable Integer rate;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "number of members (default: 3, or as in the store file)")
    private @Nullable Integer nodes;

    @Option(
            names = "--memory",
            paramLabel = "MIB",
            description =
                    "with generated clients: no member may take more; Binnacle runs as in a container of this size")
    private @Nullable Integer memoryMib;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "with generated clients: first run each once without a verdict, with this time for a step")
    private long warmUpNs;

    @Option(
            names = "--packaged-jvm",
            description = "give Binnacle the JVM options of its packages; by default it runs without the optimizing"
                    + " compiler, which saves processors")
    private boolean hasPackagedJvm;

    @Option(names = "--member-flag", paramLabel = "FLAG", description = "additional flag for every member; repeatable")
    private List<String> memberFlags = new ArrayList<>();

    @Option(
            names = "--backend",
            paramLabel = "NAME",
            converter = BackendConverter.class,
            description = "auto (default: the first that can run the scenarios), testcontainers,"
                    + " netns, proxy or simulation (no processes)")
    private String backend = "auto";

    @Option(names = "--out", paramLabel = "DIR", description = "directory for the runs (default: target/campaigns)")
    private @Nullable Path out;

    @Option(names = "--backup", description = "write a continuous backup whose target fails once, and check it")
    private boolean hasBackup;

    @Option(names = "--no-report", description = "write no report pages")
    private boolean isWithoutReport;

    @Option(names = "--summary", paramLabel = "FILE", description = "append the verdicts to this file, in Markdown")
    private @Nullable Path summary;

    /** For planted bugs. The Java agent that loads these classes is the file {@code agent.jar} beside the directory. */
    @Option(names = "--patched-classes", hidden = true)
    private @Nullable Path patchedClasses;

    @Option(names = "--store", paramLabel = "FILE", description = "test the store that this file describes; see below")
    private @Nullable Path store;

    @Option(
            names = "--previous",
            paramLabel = "DIR",
            description =
                    "begin with the Binnacle of this checkout or unpacked archive, and upgrade and roll back single members")
    private @Nullable Path previous;

    private @Nullable String system;
    private Path etcd = SystemUnderTest.DEBIAN_ETCD;

    @Option(
            names = "--system",
            paramLabel = "NAME",
            converter = SystemConverter.class,
            description = "binnacle (default) or etcd")
    void setSystem(String name) {
        system = name;
    }

    @Option(names = "--etcd", paramLabel = "FILE", description = "test this etcd binary (default: /usr/bin/etcd)")
    void setEtcd(Path binary) {
        etcd = binary;
        system = "etcd";
    }

    Task task() {
        if (task != null) {
            return task;
        }
        boolean hasScenarioOption = seed != null
                || runs != null
                || durationNs != null
                || scenario != null
                || workloads != null
                || rate != null
                || nodes != null
                || previous != null;
        return hasScenarioOption ? Task.SCENARIOS : Task.SMOKE;
    }

    long seedOrElse(long defaultSeed) {
        return seed == null ? defaultSeed : seed;
    }

    int runs() {
        return runs == null ? 1 : runs;
    }

    boolean hasDuration() {
        return durationNs != null;
    }

    long durationNs() {
        if (durationNs != null) {
            return durationNs;
        }
        return previous == null ? TimeUnit.SECONDS.toNanos(30) : UpgradeScenarioGenerator.DURATION_NS;
    }

    @Nullable
    Path scenario() {
        return scenario;
    }

    /** Empty if random workloads are to be used. */
    List<String> workloads() {
        return workloads == null ? List.of() : workloads;
    }

    int rate() {
        return rate == null ? 200 : rate;
    }

    int nodesOrElse(int defaultCount) {
        return nodes == null ? defaultCount : nodes;
    }

    String system() {
        return system == null ? "binnacle" : system;
    }

    @Nullable
    StoreFile readStore() throws IOException {
        if (store != null && system != null) {
            throw new IllegalArgumentException("--store cannot be combined with --etcd or --system");
        }
        return store == null ? null : StoreFile.read(store);
    }

    Path etcd() {
        return etcd;
    }

    boolean hasPackagedJvm() {
        return hasPackagedJvm;
    }

    long warmUpNs() {
        return warmUpNs;
    }

    /** 0 if there is no limit. */
    int memoryMib() {
        if (memoryMib != null && memoryMib < 1) {
            throw new IllegalArgumentException("--memory must be a positive number of MiB, such as 256");
        }
        return memoryMib == null ? 0 : memoryMib;
    }

    List<String> memberFlags() {
        return memberFlags;
    }

    String backend() {
        return backend;
    }

    @Nullable
    Path out() {
        return out;
    }

    SystemUnderTest patched(SystemUnderTest original) {
        return patchedClasses == null
                ? original
                : original.withPatchedClasses(patchedClasses, patchedClasses.resolveSibling("agent.jar"));
    }

    @Nullable
    Path previous() {
        if (previous != null
                && (store != null
                        || !system().equals("binnacle")
                        || backend.equals(TestEnvironment.SIMULATION)
                        || task != null)) {
            throw new IllegalArgumentException("--previous needs real members of Binnacle, and takes no task");
        }
        return previous == null ? null : previous.toAbsolutePath();
    }

    boolean hasPatchedClasses() {
        return patchedClasses != null;
    }

    boolean hasBackup() {
        return hasBackup;
    }

    @Nullable
    Path summary() {
        return summary;
    }

    boolean wantsReport() {
        return !isWithoutReport;
    }

    private static String oneOf(String value, List<String> allowed) {
        if (!allowed.contains(value)) {
            throw new TypeConversionException("'" + value + "' is not one of " + String.join(", ", allowed));
        }
        return value;
    }

    /** Lets picocli print the message of an {@link IllegalArgumentException} without the name of its class. */
    private static <T> T converted(Supplier<T> conversion) {
        try {
            return conversion.get();
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }

    private static final class TaskConverter implements ITypeConverter<Task> {
        @Override
        public Task convert(String name) {
            return switch (name) {
                case "known-issues" -> Task.KNOWN_ISSUES;
                case "default" -> Task.DEFAULT;
                case "doctor" -> Task.DOCTOR;
                case "clean" -> Task.CLEAN;
                case "help" -> Task.HELP;
                default ->
                    throw new TypeConversionException(
                            "unknown task '" + name + "'; expected default, known-issues, doctor or clean");
            };
        }
    }

    private static final class DurationConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return converted(() -> FaultParser.parseDurationNs(text));
        }
    }

    private static final class WorkloadConverter implements ITypeConverter<String> {
        @Override
        public String convert(String name) {
            return NeighbourKind.workloads().contains(name)
                    ? name
                    : converted(() -> Workloads.of(name).name());
        }
    }

    private static final class BackendConverter implements ITypeConverter<String> {
        @Override
        public String convert(String name) {
            return oneOf(name, TestEnvironment.BACKENDS);
        }
    }

    private static final class SystemConverter implements ITypeConverter<String> {
        @Override
        public String convert(String name) {
            return oneOf(name, List.of("binnacle", "etcd"));
        }
    }
}
