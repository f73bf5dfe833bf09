package dev.binnacle.system.e2e.clients;

import dev.binnacle.etcd.api.AuthGrpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** One sequence on one store. It has a user of its own, and plays the events that reach only that user's programs. */
final class Play implements AutoCloseable {
    private static final AtomicInteger USER_COUNT = new AtomicInteger();
    private static final int STARTS_MAX = 2;

    final Sequence sequence;
    private final Operator operator;
    private final List<Driver> drivers;
    private final String etcd;
    private final String user = "user" + USER_COUNT.incrementAndGet() + "x";
    private final List<Deployment> deployments = new ArrayList<>();
    private String password = "password";
    private String rangeEnd = user + "0";
    private int eventCount;
    private long revisionBeforeLastEvent;

    Play(Sequence sequence, Operator operator, List<Driver> drivers, String etcd) {
        this.sequence = sequence;
        this.operator = operator;
        this.drivers = drivers;
        this.etcd = etcd;
    }

    /**
     * Only Go's client works with a password while authentication is still off. Behind the proxy that password would be
     * of no use, because the proxy keeps the watches that it has opened without a token.
     */
    void start() throws Exception {
        operator.call(AuthGrpc.getUserAddMethod(), credentials());
        operator.call(AuthGrpc.getRoleAddMethod(), "name: '" + user + "'");
        operator.call(AuthGrpc.getUserGrantRoleMethod(), "user: '" + user + "' role: '" + user + "'");
        grant();
        String first = password;
        boolean expectsUsers = sequence.events().contains(Event.AUTH_ENABLE);
        deploy(
                "",
                driver -> sequence.startsWithUsers() || (expectsUsers && driver.isGo() && !driver.isBehindProxy())
                        ? first
                        : "");
        revisionBeforeLastEvent = operator.writeOtherKeys();
    }

    /**
     * Programs that fail to start are started again, as a supervisor would do. On a busy machine, their first requests
     * can meet an unplanned election. Programs that have started are never replaced.
     */
    private void deploy(String name, Function<Driver, String> passwordOfClient) throws Exception {
        for (int attempt = 1; ; attempt++) {
            Deployment deployment = new Deployment(name, operator, new Deployment.Login(user, passwordOfClient));
            deployments.add(deployment);
            try {
                deployment.start(drivers, etcd);
                return;
            } catch (IllegalStateException e) {
                if (attempt == STARTS_MAX) {
                    throw e;
                }
                System.out.println("note: programs of " + sequence.name() + " start again, because " + e.getMessage());
                deployments.remove(deployment);
                deployment.close();
            }
        }
    }

    /** An event has locked programs out. They keep running, and further ones start with the right password. */
    void deployWithCurrentPassword() throws Exception {
        String current = password;
        deploy(" (started after event " + eventCount + ")", driver -> current);
    }

    private String credentials() {
        return "name: '" + user + "' password: '" + password + "'";
    }

    private void grant() throws Exception {
        operator.call(
                AuthGrpc.getRoleGrantPermissionMethod(),
                "name: '" + user + "' perm { permType: READWRITE " + range() + " }");
    }

    private String range() {
        return "key: '" + user + "/' range_end: '" + rangeEnd + "'";
    }

    /** Must be called for each event of the sequence, also for one that reaches the whole cluster. */
    void onEventBegins(long revision) {
        eventCount++;
        revisionBeforeLastEvent = revision;
    }

    long revisionBeforeLastEvent() {
        return revisionBeforeLastEvent;
    }

    void play(Event event) throws Exception {
        switch (event) {
            case DROP -> deployments.forEach(Deployment::dropConnections);
            case SAME_PASSWORD -> setPassword();
            case NEW_PASSWORD -> changePassword();
            case WIDER_RIGHT -> widenRight();
            default -> throw new IllegalArgumentException(event.label() + " reaches the whole cluster");
        }
    }

    private void setPassword() throws Exception {
        operator.call(AuthGrpc.getUserChangePasswordMethod(), credentials());
        deployments.forEach(Deployment::onTokensForgotten);
    }

    private void changePassword() throws Exception {
        password = "password" + eventCount;
        setPassword();
        if (operator.hasAuthentication()) {
            deployWithCurrentPassword();
        }
    }

    /** Tools for provisioning revoke the old permission before they grant the new one. */
    private void widenRight() throws Exception {
        operator.call(AuthGrpc.getRoleRevokePermissionMethod(), "role: '" + user + "' " + range());
        operator.write(user + "/unwatched");
        rangeEnd += "z";
        grant();
    }

    List<Deployment> deployments() {
        return deployments;
    }

    /** A program that is anonymous, or whose password is no longer valid, has no user that may read. */
    List<Holding> holdings() {
        return deployments.stream()
                .flatMap(each ->
                        each.holdings(known -> !operator.hasAuthentication() || known.equals(password)).stream())
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (Deployment deployment : deployments) {
            deployment.close();
        }
    }
}
