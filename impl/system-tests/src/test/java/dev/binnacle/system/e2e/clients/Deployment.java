package dev.binnacle.system.e2e.clients;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Two programs for each client, which start at the same time. The first holds a quiet watch, a busy watch and a lease.
 * The second, idle program holds only a quiet watch, because the traffic of the first can hide a fault: it keeps a
 * token alive, and it reveals at once that a stream must be opened again.
 */
final class Deployment implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

    /** The commands of all clients for one watch, lease or call. */
    private record Tasks(String name, Holding.Kind kind, Map<Link, Task> byLink, Function<Task, Outcome> outcome) {}

    /** @param password gives an empty text for a client that is anonymous */
    record Login(String user, Function<Driver, String> password) {}

    private final String name;
    private final Operator operator;
    private final Login login;
    private final String active = "active" + COUNT.incrementAndGet();
    private final String idle = "idle" + COUNT.incrementAndGet();
    private final List<Link> links = new ArrayList<>();
    private final Map<String, List<Long>> revisionsByKey = new HashMap<>();
    private final Map<String, List<Tasks>> watchesBySession = new HashMap<>();
    private final Map<Task, Integer> earlierRenewals = new HashMap<>();
    private final Set<Task> lostLeases = new HashSet<>();
    private final Map<Task, Holding.Kind> kindByTask = new HashMap<>();
    private final Map<String, Tasks> held = new LinkedHashMap<>();
    private boolean areTokensForgotten;

    Deployment(String name, Operator operator, Login login) {
        this.name = name;
        this.operator = operator;
        this.login = login;
    }

    /** Returns when each watch has had an event, and each lease has been renewed. */
    void start(List<Driver> drivers, String etcd) throws Exception {
        for (Driver driver : drivers) {
            links.add(new Link(driver, operator.members, operator::entry, etcd));
        }
        require(List.of(open(active), open(idle)));
        watch("quiet watch", active);
        watch("busy watch", active);
        watch("quiet watch of the idle program", idle);
        String seconds = String.valueOf(operator.members.kind.leaseSeconds);
        var leases = send("lease", active, link -> List.of(keyOf("lease " + link.driver.client), seconds));
        // The proxy renews leases without a token, so no store accepts its renewals.
        leases.keySet().removeIf(link -> link.driver.isBehindProxy() && operator.hasAuthentication());
        hold(new Tasks("lease", Holding.Kind.LEASE, leases, this::outcomeOfLease));
        require(List.copyOf(held.values()));
    }

    private Tasks open(String session) {
        var tasks = send("open", session, link -> {
            String password = login.password.apply(link.driver);
            return List.of(link.endpoint(), password.isEmpty() ? "" : login.user, password);
        });
        return new Tasks("start", Holding.Kind.CALL, tasks, task -> task.asCall(""));
    }

    private void require(List<Tasks> steps) throws Exception {
        List<Holding> all = steps.stream()
                .flatMap(tasks -> holdingsOf(tasks, password -> true).stream())
                .toList();
        Waits.whileProgressing(
                Judge.PATIENCE,
                all.stream().<BooleanSupplier>map(each -> each::goesOn).toList());
        for (Holding each : all) {
            if (!each.goesOn()) {
                throw new IllegalStateException(
                        each.name() + " has not begun: " + each.lastError().get());
            }
        }
    }

    private void watch(String subject, String session) throws Exception {
        List<Long> revisions = write(subject);
        var tasks = send("watch", session, link -> List.of(keyOf(subject), String.valueOf(revisions.get(0)), "false"));
        var watches = new Tasks(subject, Holding.Kind.WATCH, tasks, task -> task.asWatch(revisions));
        List<Tasks> earlier = watchesBySession.computeIfAbsent(session, key -> new ArrayList<>());
        tasks.forEach((link, task) -> {
            if (areTokensForgotten && link.driver.keepsStreamWithOldToken() && hasLostOneOf(earlier, link)) {
                kindByTask.put(task, Holding.Kind.WATCH_WITH_OLD_TOKEN);
            }
        });
        earlier.add(watches);
        hold(watches);
    }

    /** The lost watch itself is judged, so a store cannot hide a fault behind it. */
    private static boolean hasLostOneOf(List<Tasks> watches, Link link) {
        return watches.stream()
                .map(each -> each.outcome.apply(Objects.requireNonNull(each.byLink.get(link))))
                .anyMatch(outcome -> outcome != Outcome.GOES_ON);
    }

    private void hold(Tasks tasks) {
        held.put(tasks.name, tasks);
    }

    private String keyOf(String subject) {
        return login.user + "/" + active + "/" + subject.replace(' ', '-');
    }

    private List<Long> write(String subject) throws Exception {
        List<Long> revisions = revisionsByKey.computeIfAbsent(keyOf(subject), key -> new ArrayList<>());
        revisions.add(operator.write(keyOf(subject)));
        return revisions;
    }

    private Map<Link, Task> send(String command, String session, Function<Link, List<String>> arguments) {
        Map<Link, Task> tasks = new LinkedHashMap<>();
        links.forEach(link -> tasks.put(link, link.driver.start(command, session, arguments.apply(link))));
        return tasks;
    }

    void changeBusyKey() throws Exception {
        write("busy watch");
    }

    /** The members have restarted, the tokens have expired, or a password has been set. */
    void onTokensForgotten() {
        areTokensForgotten |= operator.hasAuthentication();
    }

    void dropConnections() {
        links.forEach(Link::dropConnections);
    }

    /** Follows the last event. Earlier renewals no longer count. */
    void changeQuietKeys() throws Exception {
        leases().forEach(task -> earlierRenewals.put(task, task.renewalCount()));
        write("quiet watch");
        write("quiet watch of the idle program");
    }

    /**
     * A lease whose renewals fail by now counts as lost, and one without a renewal counts as late. The call gives the
     * clients of npm and jetcd a new token, and whether that still saves a lease depends only on how long the events
     * have taken.
     */
    void makeCalls() {
        leases().stream().filter(task -> outcomeOfLease(task) == Outcome.ERROR).forEach(lostLeases::add);
        leases().stream()
                .filter(task -> outcomeOfLease(task) == Outcome.SILENT)
                .forEach(task -> kindByTask.put(task, Holding.Kind.LATE_LEASE));
        call("call", active);
        call("call of the idle program", idle);
    }

    private Collection<Task> leases() {
        return Objects.requireNonNull(held.get("lease")).byLink.values();
    }

    private Outcome outcomeOfLease(Task task) {
        return lostLeases.contains(task) ? Outcome.ERROR : task.asLease(earlierRenewals.getOrDefault(task, 0));
    }

    private void call(String subject, String session) {
        hold(new Tasks(
                subject,
                Holding.Kind.CALL,
                send("get", session, link -> List.of(keyOf(subject))),
                task -> task.asCall("")));
    }

    void openNewWatch() throws Exception {
        watch("new watch", active);
    }

    /** Must not race with {@link #openNewWatch}, because behind the proxy both watches share a stream. */
    void openNewWatchOfIdleProgram() throws Exception {
        watch("new watch of the idle program", idle);
    }

    /** @param mayRead tells whether a program with this password may read now */
    List<Holding> holdings(Predicate<String> mayRead) {
        return held.values().stream()
                .flatMap(tasks -> holdingsOf(tasks, mayRead).stream())
                .toList();
    }

    private List<Holding> holdingsOf(Tasks tasks, Predicate<String> mayRead) {
        List<Holding> holdings = new ArrayList<>();
        tasks.byLink.forEach((link, task) -> holdings.add(new Holding(
                link.driver.client + name + ", " + tasks.name,
                kindByTask.getOrDefault(task, tasks.kind),
                !mayRead.test(login.password.apply(link.driver)),
                () -> link.hasCrashed() ? Outcome.CRASH : tasks.outcome.apply(task),
                task::lastError)));
        return holdings;
    }

    @Override
    public void close() throws IOException {
        send("close", active, link -> List.of());
        send("close", idle, link -> List.of());
        for (Link link : links) {
            link.close();
        }
    }
}
