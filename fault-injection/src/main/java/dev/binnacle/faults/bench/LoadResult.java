package dev.binnacle.faults.bench;

import org.HdrHistogram.Histogram;

/**
 * The result of a load.
 *
 * @param latenciesUs of all requests of the measured time, from their intended start; requests without a response
 *     count until the end
 * @param ok requests that succeeded within the measured time
 * @param failed requests with an error or without a response
 * @param measuredNs the measured time
 * @param totalOk successful requests of the whole run, warm-up included; the servers' processor time is divided by
 *     it
 */
record LoadResult(Histogram latenciesUs, long ok, long failed, long measuredNs, long totalOk) {
    double perSecond() {
        return ok * 1e9 / measuredNs;
    }

    double failedPerSecond() {
        return failed * 1e9 / measuredNs;
    }
}
