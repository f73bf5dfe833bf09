package dev.binnacle.faults.client;

import com.google.protobuf.ByteString;

/**
 * Represents long values by short ones: {@code v17*1200000} in a history stands for a value of 1,200,000 bytes that
 * starts with this text and is padded with dots. A received value that differs from the expected padding is recorded as
 * it is, so that the checker finds the difference.
 */
public final class PaddedValue {
    private static final char SIZE_MARK = '*';
    private static final char PADDING = '.';

    private PaddedValue() {}

    /** @param name must not contain a star or a dot */
    public static String of(String name, int sizeBytes) {
        return name + SIZE_MARK + sizeBytes;
    }

    static ByteString toBytes(String value) {
        int sizeMarkIndex = value.lastIndexOf(SIZE_MARK);
        if (sizeMarkIndex < 0) {
            return ByteString.copyFromUtf8(value);
        }
        int sizeBytes = Integer.parseInt(value.substring(sizeMarkIndex + 1));
        return ByteString.copyFromUtf8(value + String.valueOf(PADDING).repeat(Math.max(0, sizeBytes - value.length())));
    }

    public static String fromBytes(ByteString bytes) {
        String value = bytes.toStringUtf8();
        int sizeMarkIndex = value.indexOf(SIZE_MARK);
        int end = value.indexOf(PADDING, sizeMarkIndex + 1);
        if (sizeMarkIndex < 0 || end < 0) {
            return value;
        }
        String shortValue = value.substring(0, end);
        return shortValue.matches("[^*]*\\*\\d{1,8}") && toBytes(shortValue).equals(bytes) ? shortValue : value;
    }
}
