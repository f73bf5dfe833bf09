package dev.binnacle.faults.workload;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.faults.client.AuthClient;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.recording.RecordedClient;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One client at a time is the administrator: it creates a {@link Tenant}, takes its right away, and then writes a
 * secret to its key. The other clients read, write, watch and administer with the tokens of present and former tenants,
 * on all members. In the end, all members must have the same users and roles.
 */
final class RevocationWorkload implements Workload {
    private static final String SECRET = "secret";
    private static final long TENANCY_MS = 500;
    private static final long PAUSE_MS = 40;
    private static final long WATCH_MS = 10_000;

    private final boolean judgesAnswers;
    private final AtomicBoolean hasAdministrator = new AtomicBoolean();
    private final AtomicInteger tenantCount = new AtomicInteger();
    private final AtomicLong requestCount = new AtomicLong();
    private final List<Tenant> tenants = new CopyOnWriteArrayList<>();
    private final Set<String> members = new ConcurrentSkipListSet<>();
    private final AtomicLong servedCount = new AtomicLong();
    private final AtomicLong refusedCount = new AtomicLong();

    /** The first example of each kind. */
    private final Map<String, String> violations = new ConcurrentSkipListMap<>();

    /** @param judgesAnswers false to compare only the members, as for an upgrade from a release with weaker rules */
    RevocationWorkload(boolean judgesAnswers) {
        this.judgesAnswers = judgesAnswers;
    }

    @Override
    public String name() {
        return judgesAnswers ? "revocation" : "auth-changes";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    @Override
    public int clientCount(int memberCount) {
        return 2 * memberCount;
    }

    @Override
    public boolean locksOutOtherClients() {
        return true;
    }

    @Override
    public void step(RecordedClient client) {
        client.connection().resetConnectBackoff();
        members.add(client.member());
        if (hasAdministrator.compareAndSet(false, true)) {
            try {
                administer(client);
            } catch (StatusRuntimeException fault) {
                client.replaceClient(); // this tenant is given up
            } finally {
                hasAdministrator.set(false);
            }
        } else if (!tenants.isEmpty()) {
            int count = tenants.size();
            int age = client.random().nextInt(client.random().nextInt(4) == 0 ? count : Math.min(2, count));
            Tenant tenant = tenants.get(count - 1 - age);
            use(tenant, client);
            readAsRoot(tenant.key, client);
        }
        client.clock().waitMs(PAUSE_MS);
    }

    private void administer(RecordedClient client) {
        AuthClient root = new AuthClient(client.connection());
        if (!root.logIn(AuthClient.ROOT)) {
            root.addUser(AuthClient.ROOT);
            root.enable();
            return;
        }
        Tenant tenant = new Tenant(root, name(), tenantCount.incrementAndGet());
        tenants.add(tenant);
        client.clock().waitMs(TENANCY_MS);
        tenant.revoke(root);
        root.logIn(AuthClient.ROOT); // a signed token is too old for keys now
        client.call(EtcdRequests.put(tenant.key, SECRET + "." + tenant.name));
    }

    /** With this read in the history, the checker notices if a write that was refused has taken effect. */
    private static void readAsRoot(String key, RecordedClient client) {
        if (new AuthClient(client.connection()).tryToLogInAsRoot()) {
            client.call(EtcdRequests.get(key));
        }
    }

    private void use(Tenant tenant, RecordedClient client) {
        AuthClient auth = new AuthClient(client.connection());
        auth.useToken(tenant.token);
        Attempt attempt = new Attempt(tenant, client.member());
        String unique = tenant.name + "." + requestCount.incrementAndGet();
        switch (client.random().nextInt(tenant.loss == Tenant.Loss.ROOT_PASSWORD ? 5 : 4)) {
            case 0 -> attempt.judge("a write", client.call(EtcdRequests.put(tenant.key, unique)));
            case 1, 2 -> attempt.judge("a read", client.call(EtcdRequests.get(tenant.key)));
            case 3 ->
                client.connection()
                        .watchStub()
                        .withDeadlineAfter(WATCH_MS, TimeUnit.MILLISECONDS)
                        .watch(attempt)
                        .onNext(WatchRequest.newBuilder()
                                .setCreateRequest(
                                        WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(tenant.key)))
                                .build());
            default -> {
                try {
                    auth.stub()
                            .roleAdd(AuthRoleAddRequest.newBuilder()
                                    .setName(unique)
                                    .build());
                    attempt.judge("a new role", true, "");
                } catch (StatusRuntimeException e) {
                    attempt.judge("a new role", false, String.valueOf(e.getMessage()));
                }
            }
        }
    }

    /** One request, from just before it is sent. */
    private final class Attempt implements StreamObserver<WatchResponse> {
        private final Tenant tenant;
        private final String member;
        private final boolean isForbidden;

        Attempt(Tenant tenant, String member) {
            this.tenant = tenant;
            this.member = member;
            this.isForbidden = tenant.stage() == Tenant.Stage.FORBIDDEN;
        }

        void judge(String request, CallResult result) {
            judge(request, result.isOk(), result.error());
        }

        /** A member may forget a token, and a signed one gets old, so only "permission denied" is a wrong refusal. */
        void judge(String request, boolean isServed, String error) {
            if (isServed && isForbidden) {
                report("served " + request + " that began after " + tenant.loss.text);
            } else if (isServed) {
                servedCount.incrementAndGet();
            } else if (error.contains("permission denied") && tenant.stage() == Tenant.Stage.ALLOWED) {
                report("refused " + request + " that its role allowed");
            } else if (isForbidden && (error.contains("permission denied") || EtcdClient.asksForLogin(error))) {
                refusedCount.incrementAndGet();
            }
        }

        @Override
        public void onNext(WatchResponse response) {
            if (response.getEventsList().stream()
                    .anyMatch(event -> event.getKv().getValue().toStringUtf8().startsWith(SECRET))) {
                report("sent " + (isForbidden ? "a new" : "an open") + " watch a value that was written after "
                        + tenant.loss.text);
            } else if (response.getCanceled()) {
                judge("a watch", false, response.getCancelReason());
            }
        }

        @Override
        public void onError(Throwable error) {
            judge("a watch", false, String.valueOf(error.getMessage()));
        }

        @Override
        public void onCompleted() {}

        private void report(String what) {
            if (judgesAnswers) {
                violations.putIfAbsent(what, "For " + tenant.name + ", " + member + " " + what + ".");
            }
        }
    }

    @Override
    public void cleanUp(RecordedClient client) {
        AuthWorkload.retry(client, AuthClient::disable);
        Map<String, List<String>> linesByMember = new TreeMap<>();
        for (String member : members) {
            try (RecordedClient other = client.newClientOf(member)) {
                AuthWorkload.retry(other, auth -> linesByMember.put(member, auth.describeAll()));
            }
        }
        linesByMember.forEach((member, lines) -> linesByMember.forEach((other, otherLines) -> lines.stream()
                .filter(line -> !otherLines.contains(line))
                .findFirst()
                .ifPresent(line ->
                        violations.putIfAbsent(member, member + " has " + line + ", but " + other + " does not."))));
    }

    @Override
    public boolean hasOwnCheck() {
        return true;
    }

    /** A run has judged nothing unless it has seen both outcomes. */
    @Override
    public long checkCount() {
        return servedCount.get() == 0 || refusedCount.get() == 0 ? 0 : servedCount.get() + refusedCount.get();
    }

    @Override
    public List<String> violations() {
        return List.copyOf(violations.values());
    }
}
