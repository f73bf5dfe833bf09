package dev.binnacle.simulation.scenario;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The random numbers of one run. The generator is the linear congruential one specified for {@code java.util.Random},
 * implemented here so that a seed gives the same run on every JDK and there is no constructor without a seed.
 */
public final class SimulationRandom implements RandomGenerator {
    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xBL;
    private static final long MASK = (1L << 48) - 1;

    private long state;

    public SimulationRandom(long seed) {
        this.state = (seed ^ MULTIPLIER) & MASK;
    }

    /** Returns another generator. Its use does not change the sequence of this one. */
    public SimulationRandom split() {
        return new SimulationRandom(nextLong());
    }

    @Override
    public long nextLong() {
        return ((long) nextBits(32) << 32) + nextBits(32);
    }

    public boolean nextBoolean(double probability) {
        long mantissa = ((long) nextBits(26) << 27) + nextBits(27);
        return mantissa * 0x1.0p-53 < probability;
    }

    /** A number from {@code low} to {@code high}, both inclusive. */
    public int between(int low, int high) {
        return low + nextInt(high - low + 1);
    }

    public <T> T pick(List<T> choices) {
        return choices.get(nextInt(choices.size()));
    }

    @Override
    public void nextBytes(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) nextBits(Byte.SIZE);
        }
    }

    @Override
    public int nextInt(int bound) {
        int drawn = nextBits(31);
        if (Integer.bitCount(bound) == 1) {
            return (int) ((bound * (long) drawn) >> 31);
        }
        // Values from the incomplete last interval would make small numbers more likely.
        while (drawn - drawn % bound + (bound - 1) < 0) {
            drawn = nextBits(31);
        }
        return drawn % bound;
    }

    private int nextBits(int count) {
        state = (state * MULTIPLIER + INCREMENT) & MASK;
        return (int) (state >>> (48 - count));
    }
}
