package dev.binnacle.history.input;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Decodes text, or returns an equal string that was decoded recently: names, keys and short values repeat. */
public final class TextCache {
    private static final int STRINGS_MAX = 1 << 10; // a power of two
    private static final int NAME_BITS = 9;
    private static final int NAMES_MAX = 1 << NAME_BITS;
    private static final int LENGTH_MAX = 32;
    /** Most names of a history. As constants they are compared by identity. */
    private static final String[] FREQUENT = {
        "process", "type", "f", "value", "time", "index", "key", "invoke", "ok", "fail", "info", "read", "write", "cas",
        "txn", "get", "put", "append", "r", "w", "nil"
    };

    private final @Nullable String[] strings = new @Nullable String[STRINGS_MAX];

    private final boolean[] isFrequent = new boolean[STRINGS_MAX]; // by slot; these are never replaced

    private final long[] packedNames = new long[NAMES_MAX];
    private final @Nullable String[] names = new @Nullable String[NAMES_MAX];

    public TextCache() {
        for (String text : FREQUENT) {
            int hash = text.length();
            for (int index = 0; index < text.length(); index++) {
                hash = hash * 31 + text.charAt(index);
            }
            strings[slot(hash)] = text;
            isFrequent[slot(hash)] = true;
        }
    }

    private static int slot(int hash) {
        return (hash ^ hash >>> 16) & (STRINGS_MAX - 1);
    }

    /**
     * Like {@link #text}, for a few bytes that the caller has looked at already.
     *
     * @param packed a number that only these bytes have, and that is not 0
     */
    String name(long packed, byte[] bytes, int start, int length) {
        int slot = (int) ((packed * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - NAME_BITS));
        String known = names[slot];
        if (known == null || packedNames[slot] != packed) {
            known = text(bytes, start, length);
            names[slot] = known;
            packedNames[slot] = packed;
        }
        return known;
    }

    /** Returns the text of the bytes. */
    public String text(byte[] bytes, int start, int length) {
        if (length > LENGTH_MAX) {
            return decode(bytes, start, length);
        }
        int hash = length;
        int end = start + length;
        for (int index = start; index < end; index++) {
            hash = hash * 31 + bytes[index];
        }
        int slot = slot(hash);
        String known = strings[slot];
        if (known != null && equalsAscii(known, bytes, start, length)) {
            return known;
        }
        String created = decode(bytes, start, length);
        strings[slot] = isFrequent[slot] ? known : created;
        return created;
    }

    private static boolean equalsAscii(String known, byte[] bytes, int start, int length) {
        if (known.length() != length) {
            return false;
        }
        for (int index = 0; index < length; index++) {
            byte character = bytes[start + index];
            if (known.charAt(index) != character || character < 0) {
                return false;
            }
        }
        return true;
    }

    /** The bytes must be valid UTF-8, as {@link Utf8Text} returns it. */
    public static String decode(byte[] bytes, int start, int length) {
        return new String(bytes, start, length, StandardCharsets.UTF_8);
    }
}
