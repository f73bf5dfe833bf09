package dev.binnacle.checker.benchmark;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/**
 * Generates an etcd history as JSON lines: puts, reads, ranges, compare-and-puts and deletes over some keys. It
 * simulates its own key space and shares no code with the checker, so that each tests the other. The history is
 * linearizable by construction, or contains exactly one stale read.
 */
public final class EtcdHistoryGenerator {
    private static final int DURATION_NS_MAX = 20_000;

    /** The current value and revisions of a key. */
    private record StoredKey(String value, long create, long mod, long version) {}

    private record PlannedRequest(int client, long callNs, long effectNs, long returnNs, boolean isUnknown) {}

    private final Random random;
    private final int keys;
    private final TreeMap<String, StoredKey> keySpace = new TreeMap<>();
    private long revision = 1;
    private int valueCount;

    private EtcdHistoryGenerator(long seed, int keys) {
        this.random = new Random(seed);
        this.keys = keys;
    }

    /**
     * The parameters of a history.
     *
     * @param unknownPermille how many of a thousand requests have an unknown outcome
     * @param isGood whether the history is linearizable; otherwise one read, after nine tenths of it, returns the
     *     previous value of its key
     */
    public record WorkloadOptions(
            int clients, int operations, int keys, int unknownPermille, boolean isGood, long seed) {}

    /** Cumulative percentages of puts, single reads, ranges and compare-and-puts; the rest are deletes. */
    private static final int PUTS = 45;

    private static final int READS = 70;
    private static final int RANGES = 72;
    private static final int COMPARES = 95;

    /** Generates a history and writes it to the file. */
    public static void write(Path file, WorkloadOptions options) throws IOException {
        EtcdHistoryGenerator generator = new EtcdHistoryGenerator(options.seed(), options.keys());
        List<PlannedRequest> plans = generator.plans(options);
        boolean isStaleReadPending = !options.isGood();
        try (Writer out = new BufferedWriter(Files.newBufferedWriter(file), 1 << 16)) {
            out.write("{\"format\":\"binnacle-history\",\"version\":1,\"model\":\"etcd\",\"seed\":" + options.seed()
                    + "}\n");
            for (int index = 0; index < plans.size(); index++) {
                PlannedRequest plan = plans.get(index);
                String staleRead = isStaleReadPending && index > plans.size() * 9L / 10 && !plan.isUnknown
                        ? generator.staleRead()
                        : "";
                isStaleReadPending &= staleRead.isEmpty();
                String fields = staleRead.isEmpty() ? generator.request(plan) : staleRead;
                String end =
                        plan.isUnknown ? "\"outcome\":\"info\"" : "\"return\":" + plan.returnNs + ",\"outcome\":\"ok\"";
                out.write("{\"client\":" + plan.client + ",\"call\":" + plan.callNs + "," + end + "," + fields + "}\n");
            }
        }
    }

    private List<PlannedRequest> plans(WorkloadOptions options) {
        List<PlannedRequest> plans = new ArrayList<>(options.operations());
        long[] freeNs = new long[options.clients()];
        int[] numbers = new int[options.clients()];
        int nextNumber = 0;
        while (nextNumber < numbers.length) {
            numbers[nextNumber] = nextNumber++;
        }
        for (int operation = 0; operation < options.operations(); operation++) {
            int client = operation % options.clients();
            long call = freeNs[client] + 1 + random.nextInt(1000);
            long duration = 2L + random.nextInt(DURATION_NS_MAX);
            boolean isUnknown = random.nextInt(1000) < options.unknownPermille();
            long effect = call + 1 + (long) (random.nextDouble() * (duration - 1));
            plans.add(new PlannedRequest(numbers[client], call, effect, call + duration, isUnknown));
            freeNs[client] = call + duration;
            if (isUnknown) {
                numbers[client] = nextNumber++;
            }
        }
        plans.sort(Comparator.comparingLong(PlannedRequest::effectNs));
        return plans;
    }

    private String request(PlannedRequest plan) {
        boolean happens = !plan.isUnknown || random.nextBoolean();
        String key = "k" + random.nextInt(keys);
        int percentile = random.nextInt(100);
        if (percentile < PUTS) {
            return put(key, happens, plan.isUnknown);
        }
        if (percentile < READS) {
            return read(key, plan.isUnknown);
        }
        if (percentile < RANGES) {
            return range(plan.isUnknown);
        }
        return percentile < COMPARES
                ? compareAndPut(key, happens, plan.isUnknown)
                : delete(key, happens, plan.isUnknown);
    }

    private String put(String key, boolean happens, boolean isUnknown) {
        String value = "v" + valueCount++;
        if (happens) {
            storeKey(key, value);
        }
        return "\"f\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + value + "\"" + (isUnknown ? "" : atRevision());
    }

    private void storeKey(String key, String value) {
        StoredKey before = keySpace.get(key);
        revision++;
        keySpace.put(
                key,
                before == null
                        ? new StoredKey(value, revision, revision, 1)
                        : new StoredKey(value, before.create, revision, before.version + 1));
    }

    private String atRevision() {
        return ",\"revision\":" + revision;
    }

    private String read(String key, boolean isUnknown) {
        StoredKey entry = keySpace.get(key);
        String found = entry == null ? "" : keyValue(key, entry);
        String response = atRevision() + ",\"count\":" + (entry == null ? 0 : 1) + ",\"kvs\":[" + found + "]";
        return "\"f\":\"range\",\"key\":\"" + key + "\"" + (isUnknown ? "" : response);
    }

    private static String keyValue(String key, StoredKey entry) {
        return "{\"key\":\"" + key + "\",\"value\":\"" + entry.value + "\",\"create\":" + entry.create + ",\"mod\":"
                + entry.mod + ",\"version\":" + entry.version + "}";
    }

    private String range(boolean isUnknown) {
        StringBuilder found = new StringBuilder();
        int count = 0;
        for (var each : keySpace.subMap("k1", "k2").entrySet()) {
            found.append(count++ == 0 ? "" : ",").append(keyValue(each.getKey(), each.getValue()));
        }
        String response = atRevision() + ",\"count\":" + count + ",\"kvs\":[" + found + "]";
        return "\"f\":\"range\",\"key\":\"k1\",\"end\":\"k2\"" + (isUnknown ? "" : response);
    }

    private String compareAndPut(String key, boolean happens, boolean isUnknown) {
        StoredKey entry = keySpace.get(key);
        long mod = entry == null ? 0 : entry.mod;
        long expected = random.nextInt(3) == 0 ? Math.max(0, mod - 1) : mod;
        boolean succeeds = expected == mod;
        String value = "v" + valueCount++;
        if (succeeds && happens) {
            storeKey(key, value);
        }
        String response = atRevision() + ",\"succeeded\":" + succeeds + ",\"results\":[" + (succeeds ? "{}" : "") + "]";
        return "\"f\":\"txn\",\"compare\":[{\"key\":\"" + key + "\",\"target\":\"mod\",\"op\":\"=\",\"value\":"
                + expected
                + "}],\"success\":[{\"f\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + value + "\"}]"
                + (isUnknown ? "" : response);
    }

    private String delete(String key, boolean happens, boolean isUnknown) {
        int deleted = keySpace.containsKey(key) ? 1 : 0;
        if (happens && deleted > 0) {
            keySpace.remove(key);
            revision++;
        }
        return "\"f\":\"delete\",\"key\":\"" + key + "\"" + (isUnknown ? "" : atRevision() + ",\"deleted\":" + deleted);
    }

    /** A read that returns the value of a key before its last put; empty if no key was put twice yet. */
    private String staleRead() {
        for (var each : keySpace.entrySet()) {
            StoredKey entry = each.getValue();
            if (entry.version > 1) {
                StoredKey old = new StoredKey("v-old", entry.create, entry.mod - 1, entry.version - 1);
                return "\"f\":\"range\",\"key\":\"" + each.getKey() + "\"" + atRevision() + ",\"count\":1,\"kvs\":["
                        + keyValue(each.getKey(), old) + "]";
            }
        }
        return "";
    }
}
