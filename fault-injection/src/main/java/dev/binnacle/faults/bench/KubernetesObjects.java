package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;

/** Keys like those of pods, and values that compress about as well: a quarter is random, and the rest repeats. */
final class KubernetesObjects {
    static final String FOLDER = "/registry/pods";

    private static final String FIELDS =
            "\"f:resources\":{\"f:limits\":{\"f:cpu\":{},\"f:memory\":{}}},\"f:terminationMessagePath\":{},";
    private static final int NAMESPACE_COUNT = 500;

    /** So many that no block of a database holds a value twice. */
    private static final int VALUE_COUNT = 1021;

    private final ByteString[] values;

    KubernetesObjects(int valueBytes) {
        Random random = new Random(1);
        values = Stream.generate(() -> newValue(random, valueBytes))
                .limit(VALUE_COUNT)
                .toArray(ByteString[]::new);
    }

    private static ByteString newValue(Random random, int sizeBytes) {
        StringBuilder text = new StringBuilder();
        while (text.length() < sizeBytes) {
            text.append(FIELDS)
                    .append(HexFormat.of().toHexDigits(random.nextLong()))
                    .append(HexFormat.of().toHexDigits(random.nextLong(), 12));
        }
        return ByteString.copyFromUtf8(text.substring(0, sizeBytes));
    }

    static String key(long number) {
        long hash = number * 0x9E3779B97F4A7C15L;
        return FOLDER + "/team-" + (100 + (hash >>> 40) % NAMESPACE_COUNT) + "/app-"
                + HexFormat.of().toHexDigits(hash);
    }

    ByteString value(long number) {
        return values[(int) (number % VALUE_COUNT)];
    }
}
