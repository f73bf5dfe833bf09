package dev.binnacle.store.mvcc;

/**
 * Computes the CRC-32C of two sequences of bytes, one after the other, from the checksum of each. A checksum is a
 * polynomial over GF(2), with the coefficient of x^0 in its highest bit. Each further bit of input multiplies it by x.
 */
final class Crc32cJoin {
    /** Castagnoli's polynomial without its x^32 (RFC 3720, section 12.1). */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int X_TO_THE_8 = Integer.MIN_VALUE >>> Byte.SIZE;

    private Crc32cJoin() {}

    static int of(int first, int second, long secondSizeBytes) {
        int shifted = first;
        int factor = X_TO_THE_8;
        for (long rest = secondSizeBytes; rest != 0; rest >>>= 1) {
            shifted = (rest & 1) == 0 ? shifted : multiply(shifted, factor);
            factor = multiply(factor, factor);
        }
        return shifted ^ second;
    }

    private static int multiply(int left, int right) {
        int product = 0;
        int term = right;
        for (int rest = left; rest != 0; rest <<= 1) {
            product ^= rest < 0 ? term : 0;
            term = (term >>> 1) ^ ((term & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return product;
    }
}
