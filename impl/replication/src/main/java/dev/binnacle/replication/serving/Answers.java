package dev.binnacle.replication.serving;

import dev.binnacle.replication.rules.ServingRules.Sign;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.serving.Signs.Finding;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a {@link Survey} has learned so far, by the URL that was asked. */
final class Answers {
    // of the present round
    final SortedSet<URI> urls = new TreeSet<>();
    final Set<URI> pending = new HashSet<>();
    final Map<URI, Answer> replies = new TreeMap<>();
    final Map<URI, String> failures = new TreeMap<>();
    boolean hasTimedOut;
    int roundCount;

    /** The last reply from each URL before this round began. */
    final Map<URI, Answer> earlier = new TreeMap<>();

    /** Those with an open request for a new generation, and when it was sent. */
    final Map<URI, Long> deciding = new HashMap<>();

    boolean isRunningElsewhere;

    /** The last look at the backup, and at the volume. These are too costly for each round. */
    final Map<Sign, Look> looks = new EnumMap<>(Sign.class);

    record Look(Optional<Finding> obstacle, long atNs) {
        boolean isDue(Duration interval, Clock clock) {
            return obstacle.isPresent()
                    && Duration.ofNanos(clock.nowNs() - atNs).compareTo(interval) >= 0;
        }
    }

    /** @param remembers whether the round also asks those of whom the last one has learned */
    void beginRound(boolean remembers) {
        earlier.putAll(replies);
        if (!remembers) {
            earlier.clear();
            urls.clear();
        }
        pending.clear();
        pending.addAll(urls);
        replies.clear();
        failures.clear();
        hasTimedOut = false;
        roundCount++;
    }

    boolean isComplete() {
        return pending.isEmpty();
    }

    List<Answer> remembered() {
        Map<URI, Answer> all = new TreeMap<>(earlier);
        all.putAll(replies);
        return List.copyOf(all.values());
    }

    boolean areSilent(List<URI> some) {
        return some.stream().allMatch(url -> failures.containsKey(url) && !deciding.containsKey(url));
    }

    String describeFailures() {
        return failures.isEmpty() ? "" : " (" + String.join("; ", failures.values()) + ")";
    }
}
