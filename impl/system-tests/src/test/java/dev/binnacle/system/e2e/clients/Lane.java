package dev.binnacle.system.e2e.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** One cluster of each store. They play the same round at the same time, and are then used for the next round. */
final class Lane {
    /** Too many members that start at once would each take longer than a wait allows. */
    private static final Object FOUNDING = new Object();

    private final SequenceSuite.Setup setup;
    private final Members.Kind kind;
    private final ExecutorService threads;

    /** In the order of the stores; empty before the first round, and after an aborted one. */
    private final List<Operator> operators = new ArrayList<>();

    Lane(SequenceSuite.Setup setup, Members.Kind kind, ExecutorService threads) {
        this.setup = setup;
        this.kind = kind;
        this.threads = threads;
    }

    /** Plays rounds until none is left, and returns how many sequences have passed. */
    int run(Queue<List<Sequence>> rounds) throws Exception {
        int passedCount = 0;
        try {
            for (List<Sequence> next = rounds.poll(); next != null; next = rounds.poll()) {
                try {
                    passedCount += play(next);
                } catch (ExecutionException | IllegalStateException e) {
                    next.forEach(sequence -> System.out.println("FAILED " + sequence.name() + ": " + e.getMessage()));
                    e.printStackTrace();
                    closeClusters();
                }
            }
        } finally {
            closeClusters();
        }
        return passedCount;
    }

    private void foundClusters(Sequence first) throws Exception {
        for (SequenceSuite.Store store : setup.stores()) {
            String folder = fileNameOf(first) + "-store" + operators.size();
            Members members = new Members(kind, store.command(), setup.logs().resolve("from-" + folder));
            operators.add(new Operator(members));
            synchronized (FOUNDING) {
                members.found();
            }
        }
    }

    private int play(List<Sequence> sequences) throws Exception {
        if (operators.isEmpty()) {
            foundClusters(sequences.get(0));
        }
        List<Round> rounds = operators.stream()
                .map(operator -> new Round(sequences, operator, setup.drivers(), setup.etcd()))
                .toList();
        try {
            return judge(
                    sequences,
                    onAllStores(rounds.stream()
                            .<Callable<List<List<Holding>>>>map(round -> round::play)
                            .toList()));
        } finally {
            for (Round round : rounds) {
                round.close();
            }
        }
    }

    /** The message of a failure names the store. */
    private <T> List<T> onAllStores(List<Callable<T>> jobs) throws InterruptedException, ExecutionException {
        List<T> results = new ArrayList<>();
        for (Future<T> job : threads.invokeAll(jobs)) {
            try {
                results.add(job.get());
            } catch (ExecutionException e) {
                String store = setup.stores().get(results.size()).name();
                throw new ExecutionException("on " + store + ": " + e.getCause(), e.getCause());
            }
        }
        return results;
    }

    private int judge(List<Sequence> sequences, List<List<List<Holding>>> byStore) throws Exception {
        List<Comparison> comparisons = new ArrayList<>();
        for (int index = 0; index < sequences.size(); index++) {
            Map<String, List<Holding>> byJudge = new LinkedHashMap<>();
            for (int store = 1; store < byStore.size(); store++) {
                byJudge.put(setup.stores().get(store).name(), byStore.get(store).get(index));
            }
            String name = sequences.get(index).name();
            setup.recording().ifPresent(recording -> byJudge.put("the recording", recording.holdingsOf(name)));
            comparisons.add(new Comparison(byStore.get(0).get(index), byJudge));
        }
        Waits.atMost(Judge.PATIENCE, () -> comparisons.stream().allMatch(Comparison::lacksNothing));
        int passedCount = 0;
        for (int index = 0; index < sequences.size(); index++) {
            Sequence sequence = sequences.get(index);
            List<String> gaps = List.of();
            if (setup.recording().isPresent()) {
                gaps = setup.recording()
                        .get()
                        .gapsFor(sequence.name(), byStore.get(0).get(index));
            } else {
                Path file = setup.logs().resolve(fileNameOf(sequence) + ".recording");
                Files.writeString(
                        file, Recording.textOf(sequence.name(), byStore.get(1).get(index)));
            }
            passedCount += report(sequence, comparisons.get(index), gaps) ? 1 : 0;
        }
        return passedCount;
    }

    /** All stores share the drivers, so a driver that has crashed would otherwise excuse its own client. */
    private boolean report(Sequence sequence, Comparison comparison, List<String> gapsOfRecording) throws IOException {
        List<String> faults = new ArrayList<>(comparison.faults());
        faults.addAll(gapsOfRecording);
        setup.drivers().stream()
                .filter(driver -> !driver.isAlive())
                .forEach(driver -> faults.add(driver.client + " has crashed"));
        Files.writeString(setup.logs().resolve(fileNameOf(sequence) + ".tsv"), comparison.table());
        StringBuilder report = new StringBuilder(faults.isEmpty() ? "passed " : "FAILED ");
        report.append(sequence.name()).append(": ").append(comparison.summary());
        faults.forEach(fault -> report.append("\n    WRONG: ").append(fault));
        System.out.println(report);
        return faults.isEmpty();
    }

    private static String fileNameOf(Sequence sequence) {
        return sequence.name().replaceAll("[:,]", "_");
    }

    private void closeClusters() throws IOException {
        for (Operator operator : operators) {
            operator.close();
        }
        operators.clear();
    }
}
