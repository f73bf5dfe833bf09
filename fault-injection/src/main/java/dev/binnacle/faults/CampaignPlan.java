package dev.binnacle.faults;

import dev.binnacle.faults.injection.BackupTargetFault;
import dev.binnacle.faults.injection.BuildChanges;
import dev.binnacle.faults.neighbour.NeighbourKind;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.nemesis.ScenarioParser;
import dev.binnacle.faults.nemesis.SwarmScenarioGenerator;
import dev.binnacle.faults.nemesis.UpgradeScenarioGenerator;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.faults.store.TextFile;
import dev.binnacle.faults.workload.Workloads;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Turns the options into the scenarios to run, and refuses those that the system cannot run. */
final class CampaignPlan {
    private static final List<String> DEFAULT_WORKLOADS = List.of("register", "cas", "txn", "watch");
    private static final List<String> DEFAULT_KUBERNETES_WORKLOADS = List.of("kubernetes", "watch", "watch-progress");

    /** The faults that need no second member. */
    private static final Set<Capability> OF_ONE_MEMBER =
            Set.of(Capability.PROCESSES, Capability.DISKS, Capability.POWER_CUT, Capability.CLOCKS);

    private final CampaignOptions options;
    private final TestEnvironment environment;
    private final @Nullable StoreFile store;

    CampaignPlan(CampaignOptions options, TestEnvironment environment) {
        this.options = options;
        this.environment = environment;
        this.store = environment.system().store();
    }

    List<PlannedRun> runs() throws IOException {
        List<PlannedRun> runs = new ArrayList<>();
        if (options.task() == CampaignOptions.Task.SCENARIOS) {
            long first = options.seedOrElse(Instant.now().toEpochMilli() % 1_000_000);
            Path file = options.scenario();
            for (long seed = first; seed < first + options.runs(); seed++) {
                runs.add(file == null ? generate(seed) : read(file, seed));
            }
        } else if (options.task() == CampaignOptions.Task.SMOKE && store == null) {
            runs.addAll(SmokeCampaign.runs());
        } else {
            for (int run = 0; run < options.runs(); run++) {
                runs.add(defaultRun(options.seedOrElse(1) + run));
            }
        }
        runs.forEach(run -> requireSupported(run.scenario()));
        return options.hasBackup()
                ? runs.stream().map(CampaignPlan::withFailingBackup).toList()
                : runs;
    }

    private PlannedRun defaultRun(long seed) {
        if (options.scenario() != null || options.hasDuration()) {
            throw new IllegalArgumentException(
                    "the task default has a scenario and a duration of its own; leave out --scenario and --duration, or the task");
        }
        CampaignScenario defaults = defaults(seed, DefaultCampaign.WORKLOADS, DefaultCampaign.KUBERNETES_WORKLOADS);
        return DefaultCampaign.run(defaults, available(defaults));
    }

    private Set<Capability> available(CampaignScenario scenario) {
        Set<Capability> available = TestEnvironment.availableCapabilities(environment.missingCapabilities());
        if (scenario.memberCount() == 1) {
            available.retainAll(OF_ONE_MEMBER);
        }
        return available;
    }

    /**
     * The workloads apply if the options name none: the first for etcd's whole API, the second for Kubernetes' part.
     */
    private CampaignScenario defaults(long seed, List<String> workloads, List<String> kubernetesWorkloads) {
        List<String> unnamed = environment.system().api().isKubernetes() ? kubernetesWorkloads : workloads;
        return new CampaignScenario(
                seed,
                options.nodesOrElse(store == null ? 3 : store.memberCount()),
                options.durationNs(),
                options.rate(),
                options.workloads().isEmpty() ? unnamed : options.workloads(),
                List.of());
    }

    private PlannedRun generate(long seed) {
        if (!NeighbourKind.of(options.workloads()).isEmpty()) {
            return new PlannedRun("neighbours, seed " + seed, defaults(seed, List.of(), List.of()));
        }
        if (environment.previous() != null) {
            return new PlannedRun(
                    "two builds, seed " + seed,
                    UpgradeScenarioGenerator.generate(defaults(seed, DefaultCampaign.WORKLOADS, List.of())));
        }
        CampaignScenario defaults = defaults(seed, List.of(), DEFAULT_KUBERNETES_WORKLOADS);
        return new PlannedRun(
                "seed " + seed, SwarmScenarioGenerator.generate(defaults, available(defaults), Workloads.STANDARD));
    }

    private PlannedRun read(Path file, long seed) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("the scenario " + file + " does not exist or cannot be read");
        }
        CampaignScenario defaults = defaults(seed, DEFAULT_WORKLOADS, DEFAULT_KUBERNETES_WORKLOADS);
        try {
            String text = TextFile.read(file);
            return new PlannedRun(
                    "scenario " + file.getFileName(),
                    ScenarioParser.parse(text, defaults),
                    true,
                    ScenarioParser.fixedFaults(text, defaults));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private void requireNeighboursAlone(CampaignScenario scenario) {
        boolean isAlone = NeighbourKind.workloads().containsAll(scenario.workloads())
                && scenario.faults().isEmpty()
                && scenario.restored().isEmpty()
                && scenario.goneBack().isEmpty()
                && !options.hasBackup();
        if (scenario.neighbours().isEmpty() && (options.memoryMib() > 0 || options.warmUpNs() > 0)) {
            throw new IllegalArgumentException((options.memoryMib() > 0 ? "--memory" : "--warm-up")
                    + " needs generated clients; add --workloads neighbours");
        } else if (!scenario.neighbours().isEmpty() && !isAlone) {
            throw new IllegalArgumentException(
                    "generated clients run alone; leave out other workloads, faults, restores and --backup");
        }
    }

    private void requireSupported(CampaignScenario scenario) {
        requireNeighboursAlone(scenario);
        if (environment.previous() == null && BuildChanges.NAMES.stream().anyMatch(scenario::hasFault)) {
            throw new IllegalArgumentException(
                    "the scenario changes the build of a member; name the previous build with --previous DIR");
        }
        if ((options.hasBackup() || scenario.hasFault(BackupTargetFault.NAME))
                && !environment.system().promisesHealing()) {
            throw new IllegalArgumentException(
                    "--backup and the fault " + BackupTargetFault.NAME + " need members of Binnacle, without --store");
        }
        if (store == null) {
            return;
        }
        for (String workload : scenario.workloads()) {
            boolean needsWholeApi = scenario.neighbours().isEmpty()
                    ? !Workloads.OF_KUBERNETES.contains(workload)
                    : workload.equals(NeighbourKind.EXPIRING_LEASES.workload())
                            || workload.equals(NeighbourKind.SLOW_WATCH.workload());
            if (store.api().isKubernetes() && needsWholeApi) {
                throw new IllegalArgumentException(
                        "the workload " + workload + " needs 'api etcd' in the store file; 'api kubernetes' allows "
                                + String.join(", ", Workloads.OF_KUBERNETES));
            }
        }
        if (!store.start().uses("flags")
                && !(scenario.memberFlags().isEmpty() && options.memberFlags().isEmpty())) {
            throw new IllegalArgumentException(
                    "flags for the members need {flags} in the start command of " + store.path());
        }
    }

    /** The target fails for a quarter of the run, at a time that the seed decides. */
    private static PlannedRun withFailingBackup(PlannedRun run) {
        CampaignScenario scenario = run.scenario();
        if (scenario.hasFault(BackupTargetFault.NAME)) {
            return run;
        }
        long quarterMs = TimeUnit.NANOSECONDS.toMillis(scenario.durationNs()) / 4;
        long atMs = quarterMs / 2 + Math.floorMod(7_919 * scenario.seed(), 2 * quarterMs + 1);
        List<ScheduledFault> faults = new ArrayList<>(scenario.faults());
        faults.add(new ScheduledFault(
                TimeUnit.MILLISECONDS.toNanos(atMs),
                List.of(BackupTargetFault.NAME),
                TimeUnit.MILLISECONDS.toNanos(quarterMs)));
        return new PlannedRun(run.title(), scenario.withFaults(faults), run.isRequested(), run.fixedFaults());
    }
}
