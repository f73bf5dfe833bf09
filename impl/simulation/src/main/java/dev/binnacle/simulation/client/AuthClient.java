package dev.binnacle.simulation.client;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.RuleHistory;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Users who log in, keep their old tokens, and send {@link UserRequests} while the {@link Administrator} changes their
 * rights. Half of the runs have signed tokens.
 */
final class AuthClient {
    private static final long FIRST_LEASE = 2_000_000;
    private static final long LEASE_TTL_SECONDS = 2;
    private static final int REQUESTS_PER_MEMBER_AFTER_CHANGE = 2;

    private final KeyValueClient keys;
    private final SimulationContext context;
    private final RuleHistory history;
    private final long faultsMs;
    private final Administrator administrator = new Administrator(this::tryEverywhere);
    private final Map<String, List<UserSession>> tokens = new HashMap<>();
    private final Map<Integer, Machine> machines = new TreeMap<>();
    private SimulationRandom random = new SimulationRandom(0); // each action replaces it
    private long nextLease = FIRST_LEASE;
    private long lease = FIRST_LEASE - 1;
    private int guestCount;

    AuthClient(KeyValueClient keys, SimulationContext context, SimulationScenario scenario) {
        this.keys = keys;
        this.context = context;
        this.history = context.state().rules();
        this.faultsMs = scenario.faultsMs();
        if (Long.bitCount(scenario.seed()) % 2 == 1
                && scenario.actions().stream().anyMatch(action -> action.type() == ActionType.ADMINISTER_USERS)) {
            history.useSignedTokens();
        }
    }

    void administer(Machine machine, long which) {
        begin(machine, which);
        administrator.act(machine, random);
        if (random.nextBoolean(0.3)) {
            addGuest(machine, newestToken("root"));
        }
    }

    void access(Machine machine, long which) {
        begin(machine, which);
        String user = random.pick(Administrator.USERS);
        UserSession newest = newestToken(user);
        if (history.newest().isEnabled()
                && (newest.index() == 0 || !newest.isValidIn(history.newest()) || random.nextBoolean(0.15))) {
            logIn(
                    machine,
                    user,
                    random.nextBoolean(0.1) ? new ChosenPassword("wrong") : administrator.passwordOf(user));
        }
        UserSession session = switch (random.nextInt(10)) {
            case 0 -> UserSession.withCertificate("");
            case 1, 2 -> UserSession.withCertificate(user);
            case 3, 4 -> random.pick(tokensOf(user));
            default -> newest;
        };
        if (random.nextBoolean(0.1)) {
            replaceLease(machine, session);
        } else {
            sendAny(machine, session);
        }
    }

    private void begin(Machine machine, long which) {
        machines.put(machine.number(), machine);
        random = new SimulationRandom(which * 0x9E3779B97F4A7C15L);
    }

    /** The first one is the user's certificate. */
    private List<UserSession> tokensOf(String user) {
        return tokens.computeIfAbsent(user, name -> new ArrayList<>(List.of(UserSession.withCertificate(name))));
    }

    private UserSession newestToken(String user) {
        return tokensOf(user).get(tokensOf(user).size() - 1);
    }

    /** Right after a change, some members have not applied it yet. */
    private void tryEverywhere(String user) {
        for (Machine machine : machines.values()) {
            for (int i = 0; i < REQUESTS_PER_MEMBER_AFTER_CHANGE; i++) {
                sendAny(machine, newestToken(user));
            }
        }
    }

    private void sendAny(Machine machine, UserSession session) {
        if (machine.acceptsCalls() && context.events().nowMs() <= faultsMs) {
            new UserRequests(keys, context, machine, session).sendAny(random, lease);
        }
    }

    private void replaceLease(Machine machine, UserSession session) {
        long id = nextLease++;
        new UserRequests(keys, context, machine, session).grant(id, LEASE_TTL_SECONDS, granted -> {
            if (granted.isOk()) {
                keys.put(machine, Caller.ROOT, UserRequests.OWN + "/" + id, id, put -> lease = put.isOk() ? id : lease);
            }
        });
    }

    /** This change can meet one of its caller's password. The token must be valid at the very entry that makes it. */
    private void addGuest(Machine machine, UserSession session) {
        String name = "guest" + ++guestCount;
        long startIndex = context.state().appliedIndex();
        AuthUserAddRequest request =
                AuthUserAddRequest.newBuilder().setName(name).setPassword(name).build();
        Calls.unary(
                machine,
                AuthGrpc.getUserAddMethod(),
                session.caller(),
                request,
                (response, status) -> history.since(startIndex).stream()
                        .filter(rules -> rules.passwords().containsKey(name))
                        .findFirst()
                        .filter(rules -> rules.isEnabled() && !session.lastsIn(rules))
                        .ifPresent(rules -> report(
                                "PermissionsHold",
                                "entry " + rules.index() + " adds a user for " + session + ", whose token has ended")));
    }

    private void logIn(Machine machine, String user, ChosenPassword password) {
        long startIndex = context.state().appliedIndex();
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password.text)
                .build();
        Calls.unary(
                machine,
                AuthGrpc.getAuthenticateMethod(),
                UserSession.withCertificate("").caller(),
                request,
                (response, status) -> {
                    List<String> hashes = history.since(startIndex).stream()
                            .map(rules -> rules.passwords().getOrDefault(user, ""))
                            .distinct()
                            .toList();
                    List<String> matching =
                            hashes.stream().filter(password::matches).toList();
                    if (response != null && matching.isEmpty()) {
                        report("PermissionsHold", user + " has logged in with a wrong password");
                    } else if (Calls.says(status, "authentication failed") && matching.equals(hashes)) {
                        report("PermissionsSuffice", user + " cannot log in with the right password");
                    } else if (response != null
                            && matching.size() == 1) { // a repeated change gives one password two hashes
                        tokensOf(user).add(sessionOf(user, response.getToken(), password, matching.get(0), startIndex));
                        sendAny(random.pick(List.copyOf(machines.values())), newestToken(user));
                    }
                });
    }

    private UserSession sessionOf(
            String user, String token, ChosenPassword password, String passwordHash, long startIndex) {
        Caller caller = new Caller("", token, false);
        return history.usesSignedTokens()
                ? new UserSession(user, UserSession.Kind.SIGNED_TOKEN, caller, password, passwordHash, startIndex)
                : new UserSession(
                        user,
                        UserSession.Kind.SIMPLE_TOKEN,
                        caller,
                        password,
                        passwordHash,
                        Long.parseLong(token.substring(token.indexOf('.') + 1)));
    }

    private void report(String property, String text) {
        context.state().invariants().reportViolation(property, text);
    }
}
