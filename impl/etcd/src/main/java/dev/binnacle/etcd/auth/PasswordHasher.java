package dev.binnacle.etcd.auth;

import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.FairPool;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.store.auth.PasswordTag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes and checks passwords with bcrypt. That is slow by design, so connections take turns on a pool for it. */
public final class PasswordHasher implements AutoCloseable {
    /** bcrypt ignores bytes beyond this length. */
    public static final int BYTES_MAX = 72;

    public static final int COST_MIN = 4;

    private static final String BCRYPT_VERSION = "2a"; // as etcd's
    private static final Pattern HASH_PATTERN =
            Pattern.compile("\\$2[abxy]\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");
    private static final int SALT_BYTES = 16;
    private static final int THREADS_MAX = 4;

    /** A hash that was set with a cost of hours must not keep its password from being replaced. */
    private static final int COMPARED_COST_MAX = 14;

    private final int cost;
    private final RandomGenerator random;
    private final FairPool pool;

    /** @param cost binary logarithm of the number of rounds */
    public PasswordHasher(int cost, ServiceEnvironment environment) {
        this.cost = cost;
        this.random = environment.random();
        int threadCount = Math.min(Runtime.getRuntime().availableProcessors(), THREADS_MAX);
        this.pool = new FairPool(environment, "etcd-password", threadCount);
    }

    /** The source of salts, which is good enough for tokens, too. */
    RandomGenerator random() {
        return random;
    }

    /** Runs {@code task}, which hashes or checks a password, on the thread pool. */
    void run(UnaryCall<?> call, Runnable task) {
        pool.run(call, task);
    }

    /** A new hash. If one of the earlier hashes is of the same password, the new one gets its {@link PasswordTag}. */
    byte[] hash(String password, List<byte[]> earlierHashes) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        earlierHashes.stream()
                .filter(earlier -> costOf(earlier) <= Math.max(cost, COMPARED_COST_MAX) && matches(earlier, password))
                .findFirst()
                .ifPresent(earlier -> PasswordTag.copy(earlier, salt));
        return hash(password, salt, cost);
    }

    private static int costOf(byte[] hash) {
        Matcher parts = HASH_PATTERN.matcher(new String(hash, StandardCharsets.US_ASCII));
        return parts.matches() ? Integer.parseInt(parts.group(1)) : Integer.MAX_VALUE;
    }

    /** The hash with its salt of 16 bytes and its cost, in bcrypt's text format. */
    public static byte[] hash(String password, byte[] salt, int cost) {
        return OpenBSDBCrypt.generate(BCRYPT_VERSION, utf8(password), salt, cost)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether {@code hash} is a hash of the password. False for a malformed hash. */
    public static boolean matches(byte[] hash, String password) {
        String text = new String(hash, StandardCharsets.US_ASCII);
        return HASH_PATTERN.matcher(text).matches() && OpenBSDBCrypt.checkPassword(text, utf8(password));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        pool.close();
    }
}
