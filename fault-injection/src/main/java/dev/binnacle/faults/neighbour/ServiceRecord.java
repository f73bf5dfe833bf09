package dev.binnacle.faults.neighbour;

import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** How the well-behaved clients were served beside one neighbour. Thread-safe. */
final class ServiceRecord {
    private final String name;
    private final Set<String> losses = new LinkedHashSet<>();
    private long servedCount;
    private long failedCount;
    private long noSpaceCount;
    private String lastFailure = "";
    private long worstNs;
    private String worstRequest = "";

    ServiceRecord(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** @param waitNs from the first attempt */
    synchronized void served(String request, long waitNs) {
        servedCount++;
        if (waitNs >= worstNs) {
            worstNs = waitNs;
            worstRequest = request;
        }
    }

    /** The client tries again. */
    synchronized void failed(String reason) {
        failedCount++;
        lastFailure = reason;
    }

    /** A full store refuses the puts of all clients. That is its documented answer, and no wait. */
    synchronized void foundNoSpace() {
        noSpaceCount++;
    }

    /** The client has lost its lease or its watch, or has given up a request. */
    synchronized void lost(String sentence) {
        losses.add(sentence);
    }

    /** @param neighbourWriteCount a neighbour that could write nothing has tested nothing */
    synchronized ValidatorResult result(long neighbourWriteCount, List<String> aboutNeighbour) {
        List<String> sentences = new ArrayList<>(losses);
        if (failedCount > 0) {
            sentences.add("The well-behaved clients had to repeat " + failedCount + " requests, the last after "
                    + lastFailure);
        }
        if (noSpaceCount > 0) {
            sentences.add("The store was full, and refused " + noSpaceCount + " puts of the well-behaved clients.");
        }
        sentences.addAll(aboutNeighbour);
        String summary =
                "The worst wait was " + TimeUnit.NANOSECONDS.toMillis(worstNs) + " ms, for " + worstRequest + ".";
        return ValidatorResult.ofViolations(name, summary, servedCount, List.copyOf(losses))
                .unlessNothingJudged(neighbourWriteCount, "The store accepted no write of the neighbour.")
                .withEvidence(sentences.stream().map(Evidence::of).toList());
    }
}
