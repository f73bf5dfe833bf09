package dev.binnacle.faults.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What one new cluster is used for. No other cluster runs during its turn: the background work of that one would slow
 * the system that is measured first, and a member that waits for its turn would shrink its heap.
 *
 * @param experiments a single one, or all that share a warm cluster
 */
record Turn(BenchSystem system, List<Experiment> experiments) {
    Turn {
        experiments = List.copyOf(experiments);
    }

    /** Turns that are compared follow each other, and every second round has the systems in reverse order. */
    static List<Turn> ofRound(int round, List<BenchSystem> systems, List<Experiment> experiments) {
        List<BenchSystem> order = new ArrayList<>(systems);
        if (round % 2 == 0) {
            Collections.reverse(order);
        }
        List<List<Experiment>> groups = new ArrayList<>();
        groups.add(experiments.stream().filter(Experiment::sharesCluster).toList());
        experiments.stream().filter(each -> !each.sharesCluster()).forEach(each -> groups.add(List.of(each)));
        return groups.stream()
                .filter(group -> !group.isEmpty())
                .flatMap(group -> order.stream().map(system -> new Turn(system, group)))
                .toList();
    }
}
