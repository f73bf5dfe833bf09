package dev.binnacle.diagnosis;

import java.util.Locale;

/** Writes measurements with their units, for findings and for the log. */
public final class Figures {
    private static final String[] BYTE_UNITS = {"B", "kB", "MB", "GB", "TB"};

    private Figures() {}

    public static String duration(double seconds) {
        if (seconds < 0.9995) {
            return Math.round(seconds * 1_000) + " ms";
        } else if (seconds < 120) {
            return String.format(Locale.ROOT, seconds < 9.95 ? "%.1f s" : "%.0f s", seconds);
        } else if (seconds < 2 * 3_600) {
            return Math.round(seconds / 60) + " minutes";
        }
        return seconds < 2 * 86_400 ? Math.round(seconds / 3_600) + " hours" : Math.round(seconds / 86_400) + " days";
    }

    /** A size with two or three digits, such as {@code 1.2 GB}. */
    public static String bytes(double bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 999.5 && unit < BYTE_UNITS.length - 1) {
            value /= 1_000;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 || value >= 9.95 ? "%.0f %s" : "%.1f %s", value, BYTE_UNITS[unit]);
    }

    static String bandwidth(double bytesPerSecond) {
        return String.format(Locale.ROOT, "%.2f Mbit/s", bytesPerSecond * 8 / 1e6);
    }

    static String count(double value, String singular, String plural) {
        return String.format(Locale.ROOT, "%,d %s", Math.round(value), Math.round(value) == 1 ? singular : plural);
    }

    /** Members choose their names and URLs, so these are quoted where a shell would interpret them. */
    static String shellWord(String text) {
        return text.matches("[\\w./:,@%+=][\\w./:,@%+=-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
