package dev.binnacle.system.e2e.clients;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Usage: {@code SequenceSuite DRIVERS LOGS ETCD STORE PREVIOUS SEQUENCES CLIENT...}; the script {@code clients}
 * explains them.
 */
public final class SequenceSuite {
    /** A round waits for most of its time, so a long queue of rounds is worth a second set of clusters. */
    private static final int ROUNDS_IN_ONE_LANE_MAX = 16;

    /** With fewer processors, the programs of a second set starve a member that starts. */
    private static final int PROCESSORS_FOR_TWO_LANES_MIN = 4;

    record Store(String name, List<String> command) {}

    /**
     * @param stores the tested store, followed by its judges
     * @param recording takes the place of etcd, which otherwise is the first judge
     */
    record Setup(List<Driver> drivers, String etcd, List<Store> stores, Path logs, Optional<Recording> recording) {}

    private SequenceSuite() {}

    public static void main(String[] args) throws Exception {
        List<Sequence> sequences = Sequence.select(args[5]);
        Path logs = Path.of(args[1]);
        List<Driver> drivers = new ArrayList<>();
        for (String client : List.of(args).subList(6, args.length)) {
            drivers.add(new Driver(client, Path.of(args[0], client, "driver"), logs.resolve(client + ".log")));
        }
        Optional<Recording> recording = Boolean.getBoolean("binnacle.recordedEtcd")
                ? Optional.of(Recording.read(Path.of("")))
                : Optional.empty();
        String liveEtcd = recording.isPresent() ? "" : args[2];
        List<Store> stores = Stream.concat(Stream.of(args[3], liveEtcd), Stream.of(args[4].split(":", -1)))
                .filter(program -> !program.isEmpty())
                .map(program -> new Store(program, ClientSuite.commandOf(program)))
                .toList();
        System.out.println("the judges of the sequences are "
                + stores.stream().skip(1).map(Store::name).toList()
                + (liveEtcd.isEmpty() ? " and " + Recording.FILE : "")
                + (args[4].isEmpty() ? "; PREVIOUS would add the previous release" : ""));
        int passedCount;
        try {
            passedCount = run(new Setup(drivers, args[2], stores, logs, recording), sequences);
        } finally {
            drivers.forEach(Driver::close);
        }
        System.out.println(passedCount + " of " + sequences.size() + " sequences have passed with " + drivers.size()
                + " clients; the logs are in " + logs);
        System.exit(passedCount > 0 && passedCount == sequences.size() ? 0 : 1);
    }

    private static int laneCountFor(int roundCount) {
        boolean hasProcessors = Runtime.getRuntime().availableProcessors() >= PROCESSORS_FOR_TWO_LANES_MIN;
        return hasProcessors && roundCount > ROUNDS_IN_ONE_LANE_MAX ? 2 : 1;
    }

    private static int run(Setup setup, List<Sequence> sequences) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Callable<Integer>> lanes = new ArrayList<>();
        sequences.stream().collect(Collectors.groupingBy(Sequence::cluster)).forEach((kind, ofKind) -> {
            Queue<List<Sequence>> rounds = new ConcurrentLinkedQueue<>(Round.plan(ofKind));
            for (int count = laneCountFor(rounds.size()); count > 0; count--) {
                lanes.add(() -> new Lane(setup, kind, threads).run(rounds));
            }
        });
        int passedCount = 0;
        try {
            for (Future<Integer> lane : threads.invokeAll(lanes)) {
                passedCount += lane.get();
            }
        } finally {
            threads.shutdown();
        }
        return passedCount;
    }
}
