package dev.binnacle.simulation.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;

/** The keys from {@code start} up to, but without, {@code end}. Each character stands for one byte. */
record KeyInterval(String start, String end) {
    private static final String ABOVE_ALL = "\u0100";

    /** As in a request: an empty end selects one key, and a zero byte all keys from the first on. */
    static KeyInterval of(ByteString key, ByteString rangeEnd) {
        String end = rangeEnd.toString(ISO_8859_1);
        return end.isEmpty() ? of(key) : new KeyInterval(key.toString(ISO_8859_1), end.equals("\0") ? ABOVE_ALL : end);
    }

    static KeyInterval of(ByteString key) {
        return new KeyInterval(key.toString(ISO_8859_1), key.toString(ISO_8859_1) + "\0");
    }

    boolean contains(String key) {
        return start.compareTo(key) <= 0 && key.compareTo(end) < 0;
    }

    boolean isEmpty() {
        return !contains(start);
    }

    boolean isOpenEnded() {
        return end.equals(ABOVE_ALL);
    }
}
