package dev.binnacle.simulation.conformance;

import java.util.List;

/**
 * Usage: {@code DifferentialRun STEPS SEED PORT[=ETCD_RELEASE]...}, with new servers on 127.0.0.1. Exits with 1 at a
 * difference.
 */
public final class DifferentialRun {
    private DifferentialRun() {}

    public static void main(String[] args) {
        RecordedRun run = new RecordedRun(Long.parseLong(args[1]), Integer.parseInt(args[0]));
        for (String port : List.of(args).subList(2, args.length)) {
            System.out.print("seed " + args[1] + " on port " + port + ": ");
            String[] parts = (port + "=").split("=", -1);
            try (RealServer server = new RealServer(Integer.parseInt(parts[0]), parts[1])) {
                List<String> differences = run.repeatOn(server);
                if (!differences.isEmpty()) {
                    differences.forEach(System.out::println);
                    System.exit(1);
                }
                System.out.println("no difference in " + server.comparedCount() + " responses and events");
            }
        }
    }
}
