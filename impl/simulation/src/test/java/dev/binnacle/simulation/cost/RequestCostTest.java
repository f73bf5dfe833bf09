package dev.binnacle.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the table of costs in the manual. Either the links or the disks are so slow that the virtual time of a request
 * tells for how many round trips, or for how many syncs, it has waited.
 */
@Tag("full")
class RequestCostTest {
    private static final Path PAGE = Path.of("../../docs/operating/performance.md");
    private static final String CELL = " ([0-9.]+) \\(([0-9.]+)\\) \\|";
    private static final int DELAY_MS = 100;

    /** For the threads of the members, and for the links or disks that are quick. */
    private static final double SLACK = 0.2;

    private static final int SAMPLE_COUNT_ALONE = 8;
    private static final int SAMPLE_COUNT_UNDER_LOAD = 15;

    private record Promise(String name, Request request, Machine machine, double alone, double underLoadMax) {}

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "5, false", "5, true"})
    void each_request_takes_the_round_trips_of_the_table(int size, boolean usesAuthentication) throws IOException {
        MeasuredCluster cluster = new MeasuredCluster(Seeds.of(1), size, usesAuthentication);
        List<Promise> promises = promises(cluster, size == 3 ? 0 : 1);
        cluster.setRoundTripMs(DELAY_MS);

        for (Promise promise : promises) {
            // The quickest, because the leader's scan of the leases is a read, for whose round another may wait.
            assertThat(sortedCosts(cluster, promise, SAMPLE_COUNT_ALONE)[0])
                    .as("round trips of a %s", promise.name)
                    .isBetween(promise.alone, promise.alone + SLACK);
        }
        cluster.startLoad(DELAY_MS / 2);
        for (Promise promise : promises) {
            assertThat(sortedCosts(cluster, promise, SAMPLE_COUNT_UNDER_LOAD)[SAMPLE_COUNT_UNDER_LOAD - 1])
                    .as("round trips of a %s under load", promise.name)
                    .isLessThan(promise.underLoadMax + SLACK);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "5, false", "5, true"})
    void each_request_waits_for_the_syncs_of_the_table(int size, boolean usesAuthentication) throws IOException {
        MeasuredCluster cluster = new MeasuredCluster(Seeds.of(1), size, usesAuthentication);
        List<Promise> promises = promises(cluster, 2);
        cluster.machines().forEach(machine -> machine.speed().setSyncMs(DELAY_MS));

        for (Promise promise : promises) {
            // The slowest, because a simulated sync may take only half of its time.
            assertThat(sortedCosts(cluster, promise, SAMPLE_COUNT_ALONE)[SAMPLE_COUNT_ALONE - 1])
                    .as("syncs of a %s", promise.name)
                    .isBetween(promise.alone / 2, promise.alone + SLACK);
        }
        cluster.startLoad(DELAY_MS / 2);
        for (Promise promise : promises) {
            double[] costs = sortedCosts(cluster, promise, SAMPLE_COUNT_UNDER_LOAD);
            assertThat(costs[costs.length - 1])
                    .as("syncs of a %s under load", promise.name)
                    .isLessThan(promise.underLoadMax + SLACK);
            if (promise.alone == 0) {
                assertThat(costs[costs.length / 3])
                        .as("usual syncs of a %s under load", promise.name)
                        .isLessThan(SLACK);
            }
        }
    }

    private static double[] sortedCosts(MeasuredCluster cluster, Promise promise, int count) {
        double[] costs = new double[count];
        for (int i = 0; i < count; i++) {
            cluster.pause(DELAY_MS / 2);
            costs[i] = (double) cluster.latencyMs(promise.request, promise.machine) / DELAY_MS;
        }
        Arrays.sort(costs);
        return costs;
    }

    /** @param column of the figures in the table, from 0 */
    private static List<Promise> promises(MeasuredCluster cluster, int column) throws IOException {
        String page = Files.readString(PAGE);
        List<Promise> promises = new ArrayList<>();
        for (Request request : Request.values()) {
            for (Machine machine : List.of(cluster.leader(), cluster.follower())) {
                String name = request.label() + (machine == cluster.leader() ? " at the leader" : " at a follower");
                Matcher row =
                        Pattern.compile("\\| " + name + " \\|" + CELL.repeat(3)).matcher(page);
                assertThat(row.find()).as("%s has a row '%s'", PAGE, name).isTrue();
                promises.add(new Promise(
                        name,
                        request,
                        machine,
                        Double.parseDouble(row.group(2 * column + 1)),
                        Double.parseDouble(row.group(2 * column + 2))));
            }
        }
        return promises;
    }
}
