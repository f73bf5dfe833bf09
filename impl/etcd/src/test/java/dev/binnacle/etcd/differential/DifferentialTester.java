package dev.binnacle.etcd.differential;

import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.sessions.JqwikSession;

/**
 * Sends the same random requests to two servers of the etcd API and compares responses, errors, revisions, watch events
 * and hashes. Both servers must be new and have no other clients; otherwise hashes may differ.
 */
public final class DifferentialTester implements AutoCloseable {
    private static final int GENERATOR_SIZE = 1000;

    private final ComparedServer first;
    private final ComparedServer second;
    private long stepCount;

    public DifferentialTester(InetSocketAddress first, InetSocketAddress second) {
        this.first = new ComparedServer(first);
        this.second = new ComparedServer(second);
    }

    /** The number of steps so far. Each step is at least one request to each server. */
    public long stepCount() {
        return stepCount;
    }

    /**
     * Runs steps until {@code stepsMin} is reached or the responses differ.
     *
     * @return the shortest run found that shows the difference, and both responses; empty if there is no difference
     */
    public Optional<String> firstDifference(long seed, long stepsMin) {
        DifferenceHolder found = new DifferenceHolder();
        JqwikSession.run(() -> found.difference = search(new Random(seed), stepsMin));
        return found.difference.map(difference -> "seed " + seed + ", after " + stepCount + " steps: " + difference);
    }

    private static final class DifferenceHolder {
        private Optional<String> difference = Optional.empty();
    }

    private Optional<String> search(Random random, long stepsMin) {
        RandomGenerator<List<ApiStep>> runs = ApiStepArbitraries.runs().generator(GENERATOR_SIZE);
        while (stepCount < stepsMin) {
            List<ApiStep> steps = runs.next(random).value();
            Optional<String> difference = difference(steps);
            if (difference.isPresent()) {
                return Optional.of(explain(steps, difference.get()));
            }
        }
        return Optional.empty();
    }

    private String explain(List<ApiStep> steps, String difference) {
        try {
            List<ApiStep> shrunk = shrink(steps);
            return difference(shrunk).orElse("not seen again: " + difference) + "\nrun: " + shrunk;
        } catch (StatusRuntimeException e) {
            return difference + "\nand then a server was gone: " + e.getMessage() + "\nrun: " + steps;
        }
    }

    /** Removes all steps that the difference does not need. */
    private List<ApiStep> shrink(List<ApiStep> steps) {
        List<ApiStep> shrunk = new ArrayList<>(steps);
        for (int i = shrunk.size() - 1; i >= 0; i--) {
            ApiStep removed = shrunk.remove(i);
            if (difference(shrunk).isEmpty()) {
                shrunk.add(i, removed);
            }
        }
        return shrunk;
    }

    private Optional<String> difference(List<ApiStep> steps) {
        first.reset();
        second.reset();
        for (ApiStep step : steps) {
            Optional<String> difference = difference(step);
            if (difference.isPresent()) {
                return difference;
            }
        }
        return difference(new ApiStep.Listen());
    }

    private Optional<String> difference(ApiStep step) {
        if (step instanceof ApiStep.HashKv && first.base() != second.base()) {
            return Optional.empty();
        }
        stepCount++;
        String response = step.run(first);
        String otherResponse = step.run(second);
        return response.equals(otherResponse)
                ? Optional.empty()
                : Optional.of(step + "\n--- one, from revision " + first.base() + "\n" + response
                        + "\n--- other, from revision " + second.base() + "\n" + otherResponse);
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
