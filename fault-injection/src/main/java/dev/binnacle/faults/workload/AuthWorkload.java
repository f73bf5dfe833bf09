package dev.binnacle.faults.workload;

import dev.binnacle.faults.client.AuthClient;
import dev.binnacle.faults.recording.RecordedClient;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Enables authentication. In each step, root permits a user one more key, and the user writes it for a while. Members
 * check permissions when they apply a write, so a member with other permissions gets other contents. The user also
 * tries a key that it must not write.
 */
final class AuthWorkload implements Workload {
    private static final String USER = "writer";
    private static final int WRITES_PER_KEY = 50;
    private static final long WRITE_INTERVAL_MS = 20;
    private static final long RETRY_PAUSE_MS = 200;
    private static final int ATTEMPTS_MAX = 20;

    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong forbiddenWriteCount = new AtomicLong();
    private final List<String> violations = new CopyOnWriteArrayList<>();

    @Override
    public String name() {
        return "auth";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    /** A single client, since each change of permissions may invalidate the tokens of others. */
    @Override
    public int clientCount(int memberCount) {
        return 1;
    }

    @Override
    public boolean locksOutOtherClients() {
        return true;
    }

    @Override
    public void step(RecordedClient client) {
        String key = "auth/" + keys.incrementAndGet();
        if (!logInWithPermission(new AuthClient(client.connection()), key)) {
            client.connection().resetConnectBackoff();
            client.clock().waitMs(RETRY_PAUSE_MS);
            return;
        }
        for (int i = 0; i < WRITES_PER_KEY; i++) {
            if (!client.call(EtcdRequests.put(key, key + "." + i)).isOk()) {
                return;
            }
            client.clock().waitMs(WRITE_INTERVAL_MS);
        }
        forbiddenWriteCount.incrementAndGet();
        if (client.call(EtcdRequests.put("auth/forbidden", key)).isOk()) {
            violations.add(client.member() + " let a user write auth/forbidden without a permission.");
        }
    }

    private static boolean logInWithPermission(AuthClient auth, String key) {
        try {
            if (!auth.logIn(AuthClient.ROOT)) {
                auth.addUser(AuthClient.ROOT);
                auth.addUser(USER);
                auth.enable();
                auth.logIn(AuthClient.ROOT);
            }
            auth.grant(USER, key);
            return auth.logIn(USER);
        } catch (StatusRuntimeException e) {
            return false; // a fault; the next step begins again
        }
    }

    /** Disables authentication, so that the checks can read the members. */
    @Override
    public void cleanUp(RecordedClient client) {
        retry(client, AuthClient::disable);
    }

    /** Repeats requests that a member cannot serve yet after its faults. */
    static void retry(RecordedClient client, Consumer<AuthClient> requests) {
        for (int attempt = 1; ; attempt++) {
            try {
                requests.accept(new AuthClient(client.connection()));
                return;
            } catch (StatusRuntimeException e) {
                if (attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                client.replaceClient();
                client.clock().waitMs(RETRY_PAUSE_MS * attempt);
            }
        }
    }

    @Override
    public boolean hasOwnCheck() {
        return true;
    }

    @Override
    public long checkCount() {
        return forbiddenWriteCount.get();
    }

    @Override
    public List<String> violations() {
        return List.copyOf(violations);
    }
}
