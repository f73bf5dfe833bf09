package dev.binnacle.faults.map;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.faults.cluster.BinnacleBuild;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.local.Directories;
import dev.binnacle.reports.figure.ServiceMapPicture;
import dev.binnacle.reports.map.MapCell;
import dev.binnacle.reports.map.MapResult;
import dev.binnacle.reports.map.ServiceMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./binnacle map}. */
@Command(
        name = "map",
        description = {
            "Draws where a store serves: it runs a cluster for each sync time, bandwidth and round trip of a grid.",
            "Each cluster must start, keep a lease through a burst of writes, confirm a write after its leader is"
                    + " killed, and let that member catch up. It needs root, tc and perl."
        },
        exitCodeOnInvalidInput = ExitCodes.ERROR,
        exitCodeOnExecutionException = ExitCodes.ERROR,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./binnacle map --etcd /usr/bin/etcd",
            "  ./binnacle map --store kine.store",
            "  ./binnacle map --sync-ms 50 --mbit 20 --round-trip-ms 140",
            "",
            "Exit codes: 0 the store passed each trial that etcd passed (without --etcd: each trial), 1 it did not,",
            "2 a store started in no cell, 3 invalid arguments or a failure of this command."
        })
public final class MapCommand extends Subcommand {
    private static final int PARALLEL_MAX = 32;
    /** A strong reference: the log manager holds loggers only weakly, and a new one would have the default level. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    @Option(
            names = "--store",
            paramLabel = "FILE",
            description = "run the store of this store file instead of Binnacle")
    private @Nullable Path storeFile;

    @Option(names = "--etcd", paramLabel = "FILE", description = "also run this etcd binary, and compare with it")
    private @Nullable Path etcd;

    @Option(
            names = "--sync-ms",
            paramLabel = "MS",
            split = ",",
            defaultValue = "0,500,2000",
            description = "times added to each sync (default: ${DEFAULT-VALUE})")
    private List<Long> syncTimesMs = List.of();

    @Option(
            names = "--mbit",
            paramLabel = "RATE",
            split = ",",
            defaultValue = "100,10,2",
            description = "bandwidths of each link between members, in Mbit/s (default: ${DEFAULT-VALUE})")
    private List<Double> bandwidthsMegabits = List.of();

    @Option(
            names = "--round-trip-ms",
            paramLabel = "MS",
            split = ",",
            defaultValue = "0,100,500",
            description = "round trips between members (default: ${DEFAULT-VALUE})")
    private List<Long> roundTripsMs = List.of();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "4",
            description = "clusters that run at the same time; they mostly wait (default: ${DEFAULT-VALUE})")
    private int parallelCount;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "target/map",
            description = "directory for map.svg, map.json and the members' logs (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException {
        GRPC_LOGGER.setLevel(Level.OFF); // connection errors are expected when members are killed
        if (parallelCount < 1 || parallelCount > PARALLEL_MAX) {
            throw usageError("--parallel must be between 1 and " + PARALLEL_MAX);
        }
        StoreFile store = storeFile == null ? null : StoreFile.read(storeFile);
        List<MapCell> cells = cells(store == null || store.memberCount() > 1);
        String unavailableReason = SlowBackend.unavailableReason();
        if (!unavailableReason.isEmpty()) {
            throw new IOException("disks and links cannot be slowed down here: " + unavailableReason);
        }
        List<SystemUnderTest> systems = new ArrayList<>();
        systems.add(store == null ? binnacle() : SystemUnderTest.of(store, List.of(), false));
        if (etcd != null) {
            systems.add(SystemUnderTest.etcd(etcd, List.of()));
        }
        Files.createDirectories(directory);
        return report(new ServiceMap(systems.stream().map(CellRun::titleOf).toList(), cells, runAll(systems, cells)));
    }

    /** A single member has no links, so only its syncs vary. */
    private List<MapCell> cells(boolean hasLinks) {
        List<MapCell> cells = new ArrayList<>();
        try {
            for (long syncMs : syncTimesMs) {
                for (double megabits : hasLinks ? bandwidthsMegabits : bandwidthsMegabits.subList(0, 1)) {
                    for (long roundTripMs : hasLinks ? roundTripsMs : roundTripsMs.subList(0, 1)) {
                        cells.add(new MapCell(syncMs, Math.round(megabits * 1_000), roundTripMs));
                    }
                }
            }
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
        return cells.stream().distinct().toList();
    }

    /** Unlike a campaign's members, these have no flags beside their names and addresses. */
    private static SystemUnderTest binnacle() throws IOException {
        BinnacleBuild build = BinnacleBuild.build(Checkout.root());
        List<String> command = build.command(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        return new SystemUnderTest("binnacle", build.version(), command, List.of(), List.of(), Map.of());
    }

    private List<MapResult> runAll(List<SystemUnderTest> systems, List<MapCell> cells)
            throws IOException, InterruptedException {
        List<Callable<List<MapResult>>> runs = new ArrayList<>();
        cells.forEach(cell -> systems.forEach(system -> runs.add(() -> run(system, cell))));
        out().println(runs.size() + " clusters, " + parallelCount + " at a time; each takes one to ten minutes");
        ExecutorService threads = Executors.newFixedThreadPool(parallelCount);
        try {
            List<MapResult> results = new ArrayList<>();
            for (Future<List<MapResult>> run : threads.invokeAll(runs)) {
                results.addAll(run.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IOException("a cluster could not be run: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    private List<MapResult> run(SystemUnderTest system, MapCell cell) throws IOException, InterruptedException {
        String title = CellRun.titleOf(system) + ", " + cell;
        Path logs = directory.resolve("logs").resolve(title.replaceAll("[^A-Za-z0-9]+", "-"));
        Directories.delete(logs); // of an earlier map; members append to their logs
        List<MapResult> results = CellRun.run(system, cell, logs);
        out().println(title + ": " + results.stream().map(MapResult::text).collect(Collectors.joining(", ")));
        return results;
    }

    private int report(ServiceMap map) throws IOException {
        Files.writeString(directory.resolve("map.json"), map.toJson());
        Path picture = Files.writeString(directory.resolve("map.svg"), ServiceMapPicture.of(map));
        if (!map.hasEachStoreServed()) {
            out().println("UNKNOWN: a store started in no cell; its logs are in " + directory.resolve("logs"));
            return ExitCodes.UNDECIDED;
        }
        List<MapResult> shortfalls = map.shortfalls();
        shortfalls.forEach(each -> out().println("  " + each.cell() + ": " + each.text()));
        out().println((shortfalls.isEmpty() ? "VALID: " : "INVALID: ")
                + map.stores().get(0) + " failed "
                + shortfalls.size() + " trials" + (etcd == null ? "" : " that etcd passed") + ", in a map of "
                + map.cells().size() + " cells; " + picture);
        return shortfalls.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }
}
