package dev.binnacle.etcd;

import java.time.Duration;
import java.util.List;

/**
 * What the server measures and shows.
 *
 * @param servesProfiles whether {@code /debug/pprof/} exists
 * @param measuresStreams whether the duration of streams is measured in addition to that of single calls
 * @param slowCallMin calls that take longer are logged
 * @param commandLine what callers without a login get as the command line, so it must have no secrets
 */
public record MonitoringConfig(
        boolean servesProfiles, boolean measuresStreams, Duration slowCallMin, List<String> commandLine) {
    public static final MonitoringConfig DEFAULT =
            new MonitoringConfig(false, false, Duration.ofMillis(300), List.of());

    public MonitoringConfig {
        commandLine = List.copyOf(commandLine);
    }
}
