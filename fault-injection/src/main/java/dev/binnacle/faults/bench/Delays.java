package dev.binnacle.faults.bench;

/** What is added to each round trip between two members, and to each sync. Clients reach a member without a delay. */
record Delays(double roundTripMs, double syncMs) {
    static final Delays NONE = new Delays(0, 0);

    /** The key of {@link #text} in the environment of a run. A run without delays lacks it. */
    static final String PROPERTY = "delays";

    /** With more, a cluster with default flags may not elect a leader. */
    private static final int MS_MAX = 500;

    Delays {
        if (!(Math.min(roundTripMs, syncMs) >= 0 && Math.max(roundTripMs, syncMs) <= MS_MAX)) {
            throw new IllegalArgumentException("--round-trip-ms and --sync-ms must be between 0 and " + MS_MAX
                    + "; the command map tries slower links and disks");
        }
    }

    long roundTripUs() {
        return Math.round(roundTripMs * 1_000);
    }

    long syncUs() {
        return Math.round(syncMs * 1_000);
    }

    String text() {
        return "--round-trip-ms " + roundTripMs + " --sync-ms " + syncMs;
    }
}
