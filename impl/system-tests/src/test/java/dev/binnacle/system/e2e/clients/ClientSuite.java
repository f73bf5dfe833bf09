package dev.binnacle.system.e2e.clients;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Usage: {@code ClientSuite DRIVERS LOGS ETCD STORE PREVIOUS CASES CLIENT...}; the script {@code clients} explains
 * them.
 */
public final class ClientSuite {
    /** @param previous the command of the previous release; empty if there is none */
    record Setup(
            List<Driver> drivers,
            String etcd,
            List<String> store,
            List<String> previous,
            KnownLimits limits,
            Path logs) {}

    private ClientSuite() {}

    public static void main(String[] args) throws Exception {
        Path logs = Path.of(args[1]);
        List<Driver> drivers = new ArrayList<>();
        for (String client : List.of(args).subList(6, args.length)) {
            drivers.add(new Driver(client, Path.of(args[0], client, "driver"), logs.resolve(client + ".log")));
        }
        KnownLimits limits = KnownLimits.parse(Files.readString(Path.of(KnownLimits.PAGE)));
        var setup = new Setup(drivers, args[2], commandOf(args[3]), commandOf(args[4]), limits, logs);
        List<Cases.Case> cases = new ArrayList<>(Cases.all());
        cases.removeIf(each -> !each.name().matches(args[5]));
        if (setup.previous.isEmpty() && cases.removeIf(each -> each.name().equals(Cases.UPGRADE))) {
            System.out.println("not run: upgrade, which needs PREVIOUS");
        }
        List<Callable<Integer>> groups = new ArrayList<>();
        cases.stream()
                .collect(Collectors.groupingBy(Cases.Case::cluster))
                .values()
                .forEach(group -> groups.add(() -> run(setup, group)));
        int passedCount = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> group : threads.invokeAll(groups)) {
                passedCount += group.get();
            }
        } finally {
            drivers.forEach(Driver::close);
        }
        System.out.printf(
                "%d of %d cases have passed with %d clients; the logs are in %s%n",
                passedCount, cases.size(), drivers.size(), logs);
        System.exit(passedCount > 0 && passedCount == cases.size() ? 0 : 1);
    }

    static List<String> commandOf(String program) {
        if (program.isEmpty()) {
            return List.of();
        }
        return Path.of(program).endsWith("etcd") ? List.of(program) : List.of(program, "server");
    }

    /** Returns how many cases have passed. After an aborted case, the next one gets a new cluster. */
    private static int run(Setup setup, List<Cases.Case> cases) throws Exception {
        int passedCount = 0;
        Deque<Cases.Case> left = new ArrayDeque<>(cases);
        while (!left.isEmpty()) {
            Cases.Case first = left.getFirst();
            try (Members members =
                    new Members(first.cluster(), setup.store, setup.logs.resolve("from-" + first.name()))) {
                members.found();
                Judge judge;
                do {
                    judge = run(setup, members, left.removeFirst());
                    passedCount += judge.hasPassed() ? 1 : 0;
                } while (!left.isEmpty() && !judge.isAborted());
            }
        }
        return passedCount;
    }

    private static Judge run(Setup setup, Members members, Cases.Case next) {
        long startNs = System.nanoTime();
        Judge judge = new Judge(next.name(), setup.limits);
        new Trial(setup, members, judge).run(next.steps());
        System.out.println(judge.report(Duration.ofNanos(System.nanoTime() - startNs)));
        return judge;
    }
}
