package dev.binnacle.testing;

import dev.binnacle.testing.spi.ClusterControl;
import dev.binnacle.testing.spi.ClusterOptions;
import dev.binnacle.testing.spi.ClusterOptions.Program;
import dev.binnacle.testing.spi.ClusterOptions.Tls;
import dev.binnacle.testing.spi.ClusterOptions.User;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An etcd cluster for a test, on free ports of 127.0.0.1.
 *
 * <p>With JUnit's {@code @RegisterExtension}, a static field is one cluster for the class, and an instance field one
 * for each test. Without JUnit, use try-with-resources. The {@code with} methods configure this object and must come
 * first; the cluster starts when it is first used.
 *
 * <p>Thread-safe. A wait for the cluster ends after 60 to 90 s with an {@link AssertionError}.
 */
public final class EtcdCluster
        implements AutoCloseable, BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final int MEMBERS_MAX = 9;
    private static final Duration CLOCK_STEP_MAX = Duration.ofDays(3650);

    private final List<EtcdMember> members;

    // guarded by this
    private final List<String> flags = new ArrayList<>();
    private final List<User> users = new ArrayList<>();
    private Program program =
            new Program(System.getProperty("binnacle.testing.binary"), System.getProperty("binnacle.testing.image"));
    private long seed = Long.getLong("binnacle.testing.seed", new Random().nextLong());
    private Tls tls = Tls.NONE;
    private boolean isInMemory;
    private @Nullable Path snapshot;
    private @Nullable ClusterControl control;
    private boolean isClosed;
    private @Nullable String ownerId; // of the test or class whose end closes the cluster

    private EtcdCluster(int count) {
        members = IntStream.range(0, count)
                .mapToObj(index -> new EtcdMember(this, index))
                .toList();
    }

    /** Returns a cluster of 1 to 9 members that has not started yet. */
    public static EtcdCluster ofMembers(int count) {
        require(count >= 1 && count <= MEMBERS_MAX, "a cluster has 1 to " + MEMBERS_MAX + " members, not " + count);
        return new EtcdCluster(count);
    }

    /** Clients connect with TLS and must trust {@link #trustedCertificate}. */
    public EtcdCluster withTls() {
        return configure(() -> tls = Tls.SERVER);
    }

    /** Like {@link #withTls}, and clients must present {@link #clientCertificate}. */
    public EtcdCluster withMutualTls() {
        return configure(() -> tls = Tls.MUTUAL);
    }

    /**
     * Adds a user and enables authentication. The user {@code root} is the administrator.
     *
     * @param prefixes of the keys that the user may read and write; none for all keys
     */
    public EtcdCluster withUser(String name, String password, String... prefixes) {
        require(!name.isEmpty() && !password.isEmpty(), "a user needs a name and a password");
        return configure(() -> {
            require(users.stream().noneMatch(user -> user.name().equals(name)), "there already is a user " + name);
            users.add(new User(name, password, List.of(prefixes)));
        });
    }

    /** Limits the size of the database. */
    public EtcdCluster withQuotaBytes(long bytes) {
        require(bytes > 0, "the quota must be positive, not " + bytes);
        return withFlags("--quota-backend-bytes=" + bytes);
    }

    /** Starts with the data of a file from {@link #saveSnapshot} or {@code etcdctl snapshot save}. */
    public EtcdCluster withSnapshot(Path file) {
        require(Files.isRegularFile(file), "there is no snapshot file " + file.toAbsolutePath());
        return configure(() -> snapshot = file);
    }

    /** Keeps the data in {@code /dev/shm}. On systems without it, the data is in the temporary folder as usual. */
    public EtcdCluster withDataInMemory() {
        return configure(() -> isInMemory = true);
    }

    /** Passes flags of etcd to every member, such as {@code --max-txn-ops=1024}. */
    public EtcdCluster withFlags(String... more) {
        return configure(() -> flags.addAll(List.of(more)));
    }

    /** Sets the seed of {@link #follower} and {@link EtcdMember#drop}. A failed test prints its seed. */
    public EtcdCluster withSeed(long newSeed) {
        return configure(() -> seed = newSeed);
    }

    /** Runs each member as a process of this etcd binary. */
    public EtcdCluster withBinary(Path etcd) {
        return configure(() -> program = new Program(etcd.toString(), null));
    }

    /** Runs each member with {@code docker run --network=host}. The image must have {@code etcd} on its path. */
    public EtcdCluster withImage(String image) {
        return configure(() -> program = new Program(null, image));
    }

    private synchronized EtcdCluster configure(Runnable change) {
        if (control != null) {
            throw new IllegalStateException("the cluster has started; set its options before it is used");
        }
        change.run();
        return this;
    }

    /** Starts the cluster unless it runs, and returns when all members serve clients. A closed one starts afresh. */
    public synchronized EtcdCluster start() {
        isClosed = false;
        control();
        return this;
    }

    synchronized ClusterControl control() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
        if (control == null) {
            control = BundledLibraries.start(new ClusterOptions(
                    members.size(),
                    program,
                    new ClusterOptions.Security(tls, List.copyOf(users)),
                    new ClusterOptions.Storage(isInMemory, snapshot),
                    List.copyOf(flags),
                    seed));
        }
        return control;
    }

    /** The endpoints of all members. They stay the same when members restart. */
    public List<URI> clientUris() {
        return members.stream().map(EtcdMember::clientUri).toList();
    }

    /** The PEM file of the certificate that clients must trust. It is valid for localhost and 127.0.0.1. */
    public Path trustedCertificate() {
        return control().pemFile(ClusterControl.PemFile.TRUSTED_CERTIFICATE);
    }

    /** The PEM file of the certificate that clients present for mutual TLS. */
    public Path clientCertificate() {
        return control().pemFile(ClusterControl.PemFile.CLIENT_CERTIFICATE);
    }

    /** The PEM file with the key of {@link #clientCertificate}, in PKCS #8. */
    public Path clientKey() {
        return control().pemFile(ClusterControl.PemFile.CLIENT_KEY);
    }

    /** All members, running or not. */
    public List<EtcdMember> members() {
        return members;
    }

    /**
     * Waits for a leader that a majority follows. After a fault of the leader, this returns its successor.
     *
     * @throws IllegalStateException if the faults leave no majority
     */
    public EtcdMember leader() {
        return members.get(control().leader());
    }

    /**
     * Returns one of the members that follow the {@link #leader}, drawn with the seed.
     *
     * @throws IllegalStateException if there is none
     */
    public EtcdMember follower() {
        return members.get(control().randomFollower());
    }

    /** Cuts the network between these members and the others. Clients still reach all members. */
    public void partition(EtcdMember... side) {
        Set<Integer> indexes = Stream.of(side).map(members::indexOf).collect(Collectors.toSet());
        require(!indexes.contains(-1), "a member belongs to another cluster");
        require(
                !indexes.isEmpty() && indexes.size() < members.size(),
                "a partition needs members on both sides; pause a member to hide it from clients");
        control().partition(indexes);
    }

    /**
     * Moves the clock of leases forward, and returns when the expired leases are revoked. The clock of a binary or
     * container cannot be moved: there, the leases that would expire are revoked, and the others keep their time.
     *
     * @throws IllegalStateException if the faults leave no majority; leases do not expire then
     */
    public void advanceClock(Duration duration) {
        require(
                !duration.isNegative() && duration.compareTo(CLOCK_STEP_MAX) <= 0,
                "the clock moves forward by at most 10 years, not by " + duration);
        control().advanceClock(duration);
    }

    /** Ends all faults, starts the stopped members, and returns when all members follow one leader. */
    public void heal() {
        control().heal();
    }

    /** Saves the data in etcd's snapshot format. */
    public void saveSnapshot(Path file) {
        control().saveSnapshot(file);
    }

    /** The requests of all clients since the start. */
    public EtcdHistory history() {
        return new EtcdHistory(this, false);
    }

    /** Ends all members and deletes their data. */
    @Override
    public synchronized void close() {
        ClusterControl running = control;
        control = null;
        ownerId = null;
        isClosed = true;
        if (running != null) {
            running.close();
        }
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        if (ownerId == null) {
            ownerId = context.getUniqueId();
            start();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        beforeAll(context);
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            System.err.println(context.getDisplayName() + " ran with -Dbinnacle.testing.seed=" + seed);
        }
        afterAll(context);
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (context.getUniqueId().equals(ownerId)) {
            close();
        }
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
