package dev.binnacle.seeds;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The source of the seeds of all generators in tests. Each test names its usual seeds, and gets just these by default,
 * so that a change cannot fail for a bug that it did not cause. {@code -Dbinnacle.seed=N} adds N - 1 to all of them,
 * and {@code -Dbinnacle.seed=random} draws N. The root {@code pom.xml} compiles this class with every module's tests.
 */
public final class Seeds {
    private static final String SETTING = "binnacle.seed";
    private static final long DEFAULT = 1;
    private static final long DRAWN_MAX = 1L << 48;
    private static final long VALUE = readSetting();

    private Seeds() {}

    /** The seed that takes the place of the usual one in this run. */
    public static long of(long usual) {
        return usual + VALUE - DEFAULT;
    }

    /** Consecutive seeds. */
    public static LongStream stream(long usualFirst, int count) {
        return LongStream.range(0, count).map(offset -> of(usualFirst + offset));
    }

    /** As {@link #stream}, for a loop. */
    public static long[] from(long usualFirst, int count) {
        return stream(usualFirst, count).toArray();
    }

    /** Marks a seed that ignores the setting, because the test is about one particular sample. Say why beside it. */
    public static long fixed(long seed) {
        return seed;
    }

    static boolean areUsual() {
        return VALUE == DEFAULT;
    }

    /** The setting is part of the failure, because the build writes the output of tests to files. */
    static AssertionError withSetting(@Nullable Throwable failure) {
        return new AssertionError("repeat it with -D" + SETTING + "=" + VALUE + "; " + failure, failure);
    }

    private static long readSetting() {
        String setting = System.getProperty(SETTING, Long.toString(DEFAULT));
        if (setting.equals("random")) {
            setting = Long.toString(ThreadLocalRandom.current().nextLong(DRAWN_MAX));
            System.setProperty(SETTING, setting); // for copies of this class in other class loaders
            System.err.println("the seeds of this run are those of -D" + SETTING + "=" + setting);
        }
        try {
            return Long.parseLong(setting);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-D" + SETTING + " is a number or \"random\", not " + setting, e);
        }
    }
}
