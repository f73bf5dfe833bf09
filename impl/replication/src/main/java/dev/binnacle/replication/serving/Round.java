package dev.binnacle.replication.serving;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What a {@link Survey} has learned in its present round, and what it remembers, by the URL that was asked. */
final class Round {
    final NavigableSet<URI> urls = new TreeSet<>();
    final NavigableSet<URI> callers = new TreeSet<>();
    final Set<URI> pending = new HashSet<>();

    /** A member that {@link Answer#isOnHold} cannot speak for a cluster, so it is among the failures instead. */
    final Map<URI, Answer> replies = new TreeMap<>();

    final Map<URI, String> failures = new TreeMap<>();
    boolean hasTimedOut;
    int number;

    /** The last of the {@link #replies} from each URL before this round began. */
    final Map<URI, Answer> earlier = new TreeMap<>();

    /** The last answer of any kind from each URL. */
    final Map<URI, Answer> latest = new TreeMap<>();

    /** Those with an open request for a new generation, and when it was sent. */
    final Map<URI, Long> deciding = new HashMap<>();

    boolean isRunningElsewhere;

    final CostlyChecks checks = new CostlyChecks();

    /** @param remembers whether the round also asks those of whom the last one has learned */
    void beginNext(boolean remembers) {
        earlier.putAll(replies);
        if (!remembers) {
            earlier.clear();
            latest.clear();
            urls.clear();
            callers.clear();
        }
        pending.clear();
        pending.addAll(urls);
        replies.clear();
        failures.clear();
        hasTimedOut = false;
        number++;
    }

    void add(Answer answer) {
        latest.put(answer.url, answer);
        if (answer.isOnHold()) {
            fail(answer.url, "it waits, and its log says why");
        } else if (answer.members.isEmpty()) {
            fail(answer.url, "it has not joined yet");
            replies.put(answer.url, answer);
        } else {
            pending.remove(answer.url);
            failures.remove(answer.url);
            replies.put(answer.url, answer);
        }
    }

    void fail(URI url, @Nullable Object cause) {
        pending.remove(url);
        replies.remove(url);
        failures.put(url, url + ": " + cause);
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
