package dev.binnacle.datadir.migration;

/**
 * A CRC32C that continues from a given value, as etcd's write-ahead log needs it: each of its files starts with the
 * checksum of the file before. {@link java.util.zip.CRC32C} always starts from zero.
 */
final class RollingCrc32c {
    private static final int POLYNOMIAL = 0x82F63B78; // Castagnoli's, with reversed bits
    private static final int[] TABLE = new int[1 << Byte.SIZE];

    static {
        for (int index = 0; index < TABLE.length; index++) {
            int value = index;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                value = (value >>> 1) ^ (POLYNOMIAL & -(value & 1));
            }
            TABLE[index] = value;
        }
    }

    private int value;

    int value() {
        return value;
    }

    void continueFrom(int start) {
        value = start;
    }

    void update(byte[] bytes) {
        int state = ~value;
        for (byte next : bytes) {
            state = (state >>> Byte.SIZE) ^ TABLE[(state ^ next) & 0xff];
        }
        value = ~state;
    }
}
