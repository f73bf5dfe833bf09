package dev.binnacle.history.input;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * Parses numbers so that equal ones are equal objects: a whole number is a {@code Long} whether it is written as {@code
 * 12}, {@code 12N}, {@code 12.0} or {@code 0xC}, or a {@code BigInteger} if it does not fit.
 */
public final class Numbers {
    /** The time to parse a number grows with the square of its length, and is many seconds at this one. */
    public static final int DIGITS_MAX = 2_000_000;

    private static final double EXACT_MAX = 1L << 53;
    private static final int DOUBLE_DIGITS = 15; // any decimal with so many digits has a double of its own

    private Numbers() {}

    /**
     * Returns the number, or {@code null} if the token is none or longer than {@link #DIGITS_MAX}. A ratio is returned
     * as text, because it has no type of its own.
     */
    public static @Nullable Object parse(String token) {
        if (token.length() > DIGITS_MAX) {
            return null;
        }
        try {
            int start = token.charAt(0) == '-' || token.charAt(0) == '+' ? 1 : 0;
            int end = token.length();
            boolean isHexadecimal = token.startsWith("0x", start) || token.startsWith("0X", start);
            if (end - start > 1 && (token.charAt(end - 1) == 'N' || (token.charAt(end - 1) == 'M' && !isHexadecimal))) {
                end--;
            }
            String digits = token.substring(start, end);
            if (isHexadecimal) {
                return signed(new BigInteger(digits.substring(2), 16), token);
            }
            int radix = digits.indexOf('r');
            if (radix > 0 && radix <= 2) {
                int base = Integer.parseInt(digits.substring(0, radix));
                return signed(new BigInteger(digits.substring(radix + 1), base), token);
            }
            if (digits.indexOf('/') > 0) {
                return token;
            }
            boolean isWhole = digits.indexOf('.') < 0 && digits.indexOf('e') < 0 && digits.indexOf('E') < 0;
            return isWhole ? signed(new BigInteger(digits), token) : decimal(token.substring(0, end));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            return null;
        }
    }

    private static Object signed(BigInteger number, String token) {
        return of(token.charAt(0) == '-' ? number.negate() : number);
    }

    /** Returns a {@code Long} if the number fits. */
    public static Object of(BigInteger number) {
        return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }

    private static Object decimal(String text) {
        if (text.length() > DOUBLE_DIGITS) {
            BigDecimal exact = new BigDecimal(text);
            boolean fitsDouble = Double.isFinite(exact.doubleValue())
                    && new BigDecimal(String.valueOf(exact.doubleValue())).compareTo(exact) == 0;
            if (!fitsDouble) {
                return exact.stripTrailingZeros();
            }
        }
        return of(Double.parseDouble(text));
    }

    /** Returns a {@code Long} if the number is whole. */
    public static Object of(double number) {
        return number == Math.rint(number) && Math.abs(number) <= EXACT_MAX ? (Object) (long) number : number;
    }

    /** Returns the value as a whole number, which may have been recorded as text; otherwise {@code null}. */
    public static @Nullable Long whole(Object value) {
        if (value instanceof Long number) {
            return number;
        }
        return value instanceof String text && !text.isBlank() && parse(text.strip()) instanceof Long number
                ? number
                : null;
    }
}
