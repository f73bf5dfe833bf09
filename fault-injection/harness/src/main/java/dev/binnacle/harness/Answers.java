package dev.binnacle.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What nodes have answered to a question in the test's own code.
 *
 * @param affirming the nodes that have said yes
 * @param errors by node, why it has given no answer
 */
record Answers(List<String> affirming, Map<String, String> errors) {
    /** Asks those of the nodes that run, all at once. */
    static Answers ask(NodeCluster cluster, List<String> nodes, Call<Node, Boolean> question, Duration timeout) {
        Map<String, Task<Boolean>> tasks = new TreeMap<>();
        for (String name : nodes) {
            if (cluster.isRunning(name)) {
                tasks.put(name, Task.call("asking " + name, () -> question.apply(cluster.viewForQuestions(name))));
            }
        }
        List<String> affirming = new ArrayList<>();
        Map<String, String> errors = new TreeMap<>();
        tasks.forEach((name, task) -> {
            try {
                if (Boolean.TRUE.equals(task.await(timeout))) {
                    affirming.add(name);
                }
            } catch (IOException e) {
                errors.put(name, String.valueOf(e.getMessage()));
            }
        });
        return new Answers(List.copyOf(affirming), errors);
    }
}
