package dev.binnacle.checker.benchmark;

import dev.binnacle.checker.benchmark.CorrectSystems.Call;
import dev.binnacle.history.Shape;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Writes the histories of {@link SpeedTable}. */
final class SpeedFiles {
    private static final int CLIENTS = 12;
    private static final int REACH = 6; // by how many steps a call may begin earlier or return later
    private static final int CALLS_PER_TIMEOUT = 1_000;
    private static final List<String> MAY_TIME_OUT =
            List.of("write", "cas", "add", "append", "txn", "enqueue", "push", "transfer", "send");

    private record Event(long time, String fields) {}

    private SpeedFiles() {}

    /** Writes a correct run in Jepsen's EDN. Its last call follows all others, as a final read does. */
    static void write(Path file, String model, int size, long seed) throws IOException {
        if (model.equals("etcd")) {
            EtcdHistoryGenerator.write(
                    file, new EtcdHistoryGenerator.WorkloadOptions(CLIENTS, size, 100, 1, true, seed));
            return;
        }
        Random random = new Random(seed);
        CorrectSystems system = new CorrectSystems(model, size, random);
        int[] processes = IntStream.range(0, CLIENTS).toArray();
        List<Event> events = new ArrayList<>();
        for (int step = 0; step < size; step++) {
            Call call = system.next();
            boolean timesOut = random.nextInt(CALLS_PER_TIMEOUT) == 0 && MAY_TIME_OUT.contains(call.function());
            // A poll goes on after the last one of its process, so each has a process of its own.
            int process = call.function().equals("poll") ? size + step : processes[step % CLIENTS];
            long time = 10L * (REACH + step + (step == size - 1 ? 2 * REACH : 0));
            events.add(event(time - random.nextInt(10 * REACH), process, "invoke", call.function(), call.called()));
            events.add(event(
                    time + random.nextInt(10 * REACH),
                    process,
                    timesOut ? "info" : "ok",
                    call.function(),
                    timesOut ? call.called() : call.completed()));
            processes[step % CLIENTS] += timesOut ? CLIENTS : 0;
        }
        events.sort(Comparator.comparingLong(Event::time));
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int index = 0; index < events.size(); index++) {
                Event event = events.get(index);
                out.write("{:index " + index + ", :time " + 100_000 * event.time + ", " + event.fields + "}\n");
            }
        }
    }

    private static Event event(long time, int process, String type, String function, Object value) {
        return new Event(
                time,
                ":type :" + type + ", :process " + process + ", :f :" + function + ", :value " + Shape.text(value));
    }

    /** Repeats one of porcupine's key-value files under other keys, until it has so many calls. */
    static void repeat(Path original, Path file, int size) throws IOException {
        List<String> lines = Files.readAllLines(original);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int copy = 0; (long) copy * lines.size() < 2L * size; copy++) {
                for (String line : lines) {
                    out.write(line.replace(":key \"", ":key \"" + copy + "-") + "\n");
                }
            }
        }
    }
}
