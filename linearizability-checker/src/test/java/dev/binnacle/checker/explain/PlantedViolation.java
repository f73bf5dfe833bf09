package dev.binnacle.checker.explain;

import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A long history of registers, linearizable by construction except for one operation that a faulty store answered
 * wrongly. Each operation takes effect at one instant between its call and its return.
 */
final class PlantedViolation {
    /** What the store did wrong. */
    enum Fault {
        /** A read returned a value that was never written. */
        INVENTED_VALUE,
        /** A read returned the value before the current one. */
        STALE_READ,
        /** A write or compare-and-set was acknowledged, but had no effect. */
        LOST_WRITE,
        /** A compare-and-set succeeded although the register had another value. */
        WRONG_SUCCESS
    }

    /** The size of a history. With few values each is written again and again, otherwise only once. */
    record Workload(int clients, int operations, int keys, boolean hasFewValues, int unknownPermille) {}

    private record PlannedOperation(int client, long callNs, long effectNs, long returnNs, boolean isUnknown) {}

    private final Workload workload;
    private final Fault fault;
    private final Random random;
    private final Map<Object, Object> values = new HashMap<>();
    private final Map<Object, Object> previous = new HashMap<>();
    private long nextValue = 1;
    private boolean isPlanted;

    private PlantedViolation(Workload workload, Fault fault, long seed) {
        this.workload = workload;
        this.fault = fault;
        this.random = new Random(seed);
    }

    /** The history and the number of the wrong operation. It may be no violation if nothing observed the error. */
    record Planted(History history, int operation) {}

    static Planted create(Workload workload, Fault fault, long seed) {
        return new PlantedViolation(workload, fault, seed).create();
    }

    private Planted create() {
        List<PlannedOperation> plans = plans();
        HistoryBuilder builder = new HistoryBuilder();
        int from = (int) (plans.size() * (0.1 + 0.8 * random.nextDouble()));
        PlannedOperation planted = plans.get(0);
        for (int index = 0; index < plans.size(); index++) {
            PlannedOperation plan = plans.get(index);
            Object key = workload.keys == 1 ? Nil.NIL : (Object) (long) random.nextInt(workload.keys);
            boolean mayPlant = index >= from && !isPlanted && !plan.isUnknown;
            Shape shape = mayPlant ? wrongOperation(key) : operation(plan, key);
            planted = mayPlant && isPlanted ? plan : planted;
            builder.add(plan.client, plan.callNs, plan.returnNs, shape);
        }
        History history = builder.build(HistorySource.of("planted", "generated")
                .withModel("cas-register")
                .withClock(true));
        for (int operation = 0; operation < history.size(); operation++) {
            if (history.client(operation) == planted.client && history.callNs(operation) == planted.callNs) {
                return new Planted(history, operation);
            }
        }
        throw new AssertionError("the planted operation is in the history");
    }

    private List<PlannedOperation> plans() {
        List<PlannedOperation> plans = new ArrayList<>();
        long[] freeNs = new long[workload.clients];
        int[] numbers = new int[workload.clients];
        for (int client = 0; client < numbers.length; client++) {
            numbers[client] = client;
            freeNs[client] = random.nextInt(1_000);
        }
        int nextNumber = numbers.length;
        for (int operation = 0; operation < workload.operations; operation++) {
            int client = operation % workload.clients;
            long call = freeNs[client] + 1 + random.nextInt(100);
            long duration = 2L + random.nextInt(1_000);
            long effect = call + 1 + (long) (random.nextDouble() * (duration - 1));
            boolean isUnknown = random.nextInt(1000) < workload.unknownPermille;
            freeNs[client] = call + duration;
            plans.add(new PlannedOperation(
                    numbers[client], call, effect, isUnknown ? Operation.NEVER : call + duration, isUnknown));
            if (isUnknown) {
                numbers[client] = nextNumber++;
            }
        }
        plans.sort(Comparator.comparingLong(PlannedOperation::effectNs));
        return plans;
    }

    private Object value() {
        return workload.hasFewValues ? (Object) (long) random.nextInt(5) : nextValue++;
    }

    private void write(Object key, Object value) {
        previous.put(key, values.getOrDefault(key, Nil.NIL));
        values.put(key, value);
    }

    private Shape wrongOperation(Object key) {
        Object current = values.getOrDefault(key, Nil.NIL);
        isPlanted = true;
        return switch (fault) {
            case INVENTED_VALUE -> read(key, -7L, Outcome.OK);
            case STALE_READ -> read(key, previous.getOrDefault(key, -8L), Outcome.OK);
            case LOST_WRITE -> new Shape("write", key, value(), Nil.NIL, Outcome.OK);
            default -> {
                Object written = value();
                write(key, written);
                yield new Shape("cas", key, List.of(current.equals(-9L) ? 0L : -9L, written), Nil.NIL, Outcome.OK);
            }
        };
    }

    private static Shape read(Object key, Object result, Outcome outcome) {
        return new Shape("read", key, Nil.NIL, result, outcome);
    }

    private Shape operation(PlannedOperation plan, Object key) {
        Object current = values.getOrDefault(key, Nil.NIL);
        Outcome outcome = plan.isUnknown ? Outcome.UNKNOWN : Outcome.OK;
        boolean happens = !plan.isUnknown || random.nextBoolean();
        int choice = random.nextInt(3);
        if (choice == 0) {
            return read(key, plan.isUnknown ? Nil.NIL : current, outcome);
        }
        Object value = value();
        if (choice == 2 && current != Nil.NIL) {
            if (happens) {
                write(key, value);
            }
            return new Shape("cas", key, List.of(current, value), Nil.NIL, outcome);
        }
        if (happens) {
            write(key, value);
        }
        return new Shape("write", key, value, Nil.NIL, outcome);
    }
}
