package dev.binnacle.mutation;

/**
 * What one set of checks made of a mutant.
 *
 * @param triedCount checks that have run with the mutant
 * @param reachingCount checks that hit its probe
 * @param detection the check that has failed, and how; empty if the mutant has survived
 */
record MutantFate(int triedCount, int reachingCount, String detection) {
    static final MutantFate NOT_REACHED = new MutantFate(0, 0, "");

    boolean isDetected() {
        return !detection.isEmpty();
    }

    /** The fate in both sets of checks together. */
    MutantFate plus(MutantFate other) {
        return new MutantFate(
                triedCount + other.triedCount,
                reachingCount + other.reachingCount,
                isDetected() ? detection : other.detection);
    }

    String format() {
        return triedCount + "\t" + reachingCount + "\t" + detection;
    }

    static MutantFate parse(String line) {
        String[] fields = line.split("\t", 3);
        return new MutantFate(Integer.parseInt(fields[0]), Integer.parseInt(fields[1]), fields[2]);
    }

    /** For people. */
    String summary() {
        if (isDetected()) {
            return detection;
        }
        return reachingCount == 0 ? "not reached" : "survived " + triedCount + " of " + reachingCount;
    }
}
