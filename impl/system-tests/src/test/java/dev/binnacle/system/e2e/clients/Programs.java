package dev.binnacle.system.e2e.clients;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One program for each client. All have the same user, and take each step at the same time. */
final class Programs {
    private static final AtomicInteger SESSION_COUNT = new AtomicInteger();

    private final Trial trial;
    private final List<Link> links;
    private final String session = "s" + SESSION_COUNT.incrementAndGet();

    Programs(Trial trial, List<Link> links) {
        this.trial = trial;
        this.links = links;
    }

    Programs open(String user) throws Exception {
        trial.atEnd(() -> start("close", link -> List.of()));
        start("open", link -> List.of(link.endpoint(), user, user)).require(task -> task.asCall(""));
        return this;
    }

    Step call(Request<?> request) throws IOException {
        List<String> arguments = request.arguments();
        return start("call", link -> arguments);
    }

    Step get(String key) {
        return start("get", link -> List.of(key));
    }

    Step put(String key) {
        return start("put", link -> List.of(key));
    }

    /** Returns when each watch has had an event. */
    Watches watch(String key) throws Exception {
        return beginWatch(key, trial.write(key, 1), false).established();
    }

    /** @param revision of a put of this key */
    Watches beginWatch(String key, long revision, boolean requiresLeader) {
        return new Watches(
                key,
                revision,
                start("watch", link -> List.of(key, String.valueOf(revision), String.valueOf(requiresLeader))));
    }

    /** Each lease has a key that begins with {@code prefix}. Returns when each has been renewed once. */
    Leases lease(String prefix) throws Exception {
        String seconds = String.valueOf(trial.members.kind.leaseSeconds);
        Step step = start("lease", link -> List.of(prefix + "/" + link.driver.client, seconds));
        step.judge("lease", "at its start", task -> task.asLease(0), Outcome.GOES_ON);
        return new Leases(prefix, step);
    }

    /** Starts a watch and a lease on keys that begin with {@code prefix}. */
    Holdings hold(String prefix) throws Exception {
        return new Holdings(watch(prefix + "/held"), lease(prefix));
    }

    private Step start(String command, Function<Link, List<String>> arguments) {
        Map<Link, Task> tasks = new LinkedHashMap<>();
        links.forEach(link -> tasks.put(link, link.driver.start(command, session, arguments.apply(link))));
        return new Step(command, tasks);
    }

    /** One command, which all programs have begun. */
    final class Step {
        private final String command;
        private final Map<Link, Task> tasks;

        private Step(String command, Map<Link, Task> tasks) {
            this.command = command;
            this.tasks = tasks;
        }

        void expect(Outcome... wanted) throws Exception {
            judge("call", command, task -> task.asCall(""), wanted);
        }

        void expectError(String pattern) throws Exception {
            judge("call", "for '" + pattern + "'", task -> task.asCall(pattern), Outcome.ERROR);
        }

        private void judge(String subject, String name, Function<Task, Outcome> outcome, Outcome... wanted)
                throws Exception {
            List<Judge.Observation> all = new ArrayList<>();
            tasks.forEach(
                    (link, task) -> all.add(new Judge.Observation(link, () -> outcome.apply(task), task::lastError)));
            trial.judge.expect(subject, name, all, Set.of(wanted));
        }

        /** No known limit excuses a step that only prepares the case. */
        private void require(Function<Task, Outcome> outcome) throws Exception {
            judge("preparation", "of " + command, outcome, Outcome.GOES_ON);
        }
    }

    final class Watches {
        private final String key;
        private final List<Long> written = new ArrayList<>();
        private final Step step;

        private Watches(String key, long revision, Step step) {
            this.key = key;
            this.step = step;
            written.add(revision);
        }

        Watches established() throws Exception {
            step.require(task -> task.asWatch(written));
            return this;
        }

        long write(int valueBytes) throws Exception {
            long revision = trial.write(key, valueBytes);
            written.add(revision);
            return revision;
        }

        /** Writes one more event. A watch goes on if it gets that one and all before it. */
        void expect(Outcome... wanted) throws Exception {
            write(1);
            step.judge("watch", "of %.40s".formatted(key), task -> task.asWatch(written), wanted);
        }

        /** Writes nothing, so it needs no majority. */
        void expectError(String pattern) throws Exception {
            step.judge("watch", "for '" + pattern + "'", task -> task.asCall(pattern), Outcome.ERROR);
        }

        void cancel() throws Exception {
            start("cancel", link -> List.of(Objects.requireNonNull(step.tasks.get(link)).id))
                    .expect(Outcome.GOES_ON);
        }
    }

    record Leases(String prefix, Step step) {
        /** A lease goes on if it is renewed once more. */
        void expect(Outcome... wanted) throws Exception {
            Map<Task, Integer> earlier =
                    step.tasks.values().stream().collect(Collectors.toMap(task -> task, Task::renewalCount));
            step.judge("lease", "of " + prefix, task -> task.asLease(earlier.getOrDefault(task, 0)), wanted);
        }
    }

    record Holdings(Watches watches, Leases leases) {
        void expect(Outcome... wanted) throws Exception {
            watches.expect(wanted);
            leases.expect(wanted);
        }
    }
}
