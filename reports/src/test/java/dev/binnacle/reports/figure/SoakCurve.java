package dev.binnacle.reports.figure;

import java.util.List;
import java.util.Locale;

/**
 * The samples of one resource during a soak, in the order of time. The first third of the samples is not judged,
 * because caches fill and compilers work then. A curve has levelled off if its last third is not clearly above its
 * second.
 */
record SoakCurve(Resource resource, List<Sample> samples) {
    static final int SAMPLES_MIN = 15;

    /** A median may rise by its share plus its amount. That allows for the phase of collections, flushes and merges. */
    enum Resource {
        HEAP("live heap", "MiB", 0.10, 3),
        MEMORY("anonymous memory", "MiB", 0.10, 16),
        FILES("open files", "", 0, 8),
        THREADS("threads", "", 0, 3),
        /** If these grow, the load does, and the other curves say nothing about the member. */
        KEYS("keys", "", 0.10, 50),
        DISK("data dir", "MiB", 0.10, 16),
        BACKUP("backup", "MiB", 0.25, 1),
        LATENCY("median time of a write", "ms", 0.50, 2);

        final String title;
        final String unit;
        final double share;
        final double amount;

        Resource(String title, String unit, double share, double amount) {
            this.title = title;
            this.unit = unit;
            this.share = share;
            this.amount = amount;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Course {
        LEVEL,
        GROWS,
        /** There are too few samples, or they are all 0. */
        UNKNOWN
    }

    record Sample(double second, double value) {}

    Course course() {
        if (samples.size() < SAMPLES_MIN || medianOfThird(1) <= 0) {
            return Course.UNKNOWN;
        }
        return medianOfThird(2) <= medianOfThird(1) * (1 + resource.share) + resource.amount
                ? Course.LEVEL
                : Course.GROWS;
    }

    /** For example {@code LEVEL heap: 41.0, then 41.3 MiB}. */
    String summary() {
        String figures = samples.size() < SAMPLES_MIN
                ? "only " + samples.size() + " samples"
                : Markdown.number(medianOfThird(1)) + ", then " + Markdown.number(medianOfThird(2)) + " "
                        + resource.unit;
        return (course() + " " + resource.word() + ": " + figures).strip();
    }

    private double medianOfThird(int index) {
        double[] values = samples.subList(index * samples.size() / 3, (index + 1) * samples.size() / 3).stream()
                .mapToDouble(Sample::value)
                .sorted()
                .toArray();
        return values[values.length / 2];
    }
}
