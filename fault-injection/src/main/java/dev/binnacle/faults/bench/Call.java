package dev.binnacle.faults.bench;

/**
 * A kind of call that {@link GoClient} can repeat.
 *
 * @param name as in its file {@code calls.go}
 * @param label for the report
 */
record Call(String name, int workerCount, String label) {
    boolean needsSessions() {
        return name.equals("mutex") || name.endsWith("-service");
    }
}
