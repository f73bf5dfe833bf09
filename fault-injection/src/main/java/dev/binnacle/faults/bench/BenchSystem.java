package dev.binnacle.faults.bench;

import dev.binnacle.faults.cluster.BinnacleBuild;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A system to measure and the command that starts its members.
 *
 * @param name as shown in the report
 * @param version as printed by the system
 * @param command everything before the flags of the member
 * @param store starts the members in place of the command; null for a system that takes etcd's flags
 * @param lockFlags keep its database in memory; empty if it has no such flag, or the machine does not allow that
 */
record BenchSystem(
        String name,
        String version,
        List<String> command,
        @Nullable StoreFile store,
        List<String> lockFlags) {
    /** The path in Debian's package. */
    static final Path DEBIAN_ETCD = Path.of("/usr/bin/etcd");

    BenchSystem {
        command = List.copyOf(command);
        lockFlags = List.copyOf(lockFlags);
    }

    BenchSystem(String name, String version, List<String> command) {
        this(name, version, command, null, List.of());
    }

    static BenchSystem of(StoreFile store) {
        return new BenchSystem(
                store.name(), store.version(), List.of(store.start().text()), store, List.of());
    }

    BenchSystem withLockedMemory() {
        return new BenchSystem(
                name,
                version,
                Stream.concat(command.stream(), lockFlags.stream()).toList(),
                store,
                List.of());
    }

    boolean hasWholeApi() {
        return store == null || !store.api().isKubernetes();
    }

    /** The Binnacle of this archive, or of this checkout, which is built first if necessary. */
    static BenchSystem checkout(Path root) throws IOException {
        String version =
                BinnacleBuild.build(root).version() + (Checkout.isArchive() ? "" : " " + BenchEnvironment.commit(root));
        return new BenchSystem(
                "binnacle", version, List.of(Checkout.launcher(root).toString(), "server"));
    }

    /** The Binnacle of a package or of another checkout. */
    static BenchSystem launcher(String name, Path launcher) throws IOException {
        String path = launcher.toAbsolutePath().toString();
        String version = readVersion(path, "server", "--version");
        Path root = Objects.requireNonNull(launcher.toRealPath().getParent());
        if (Files.exists(root.resolve(".git")) && Files.exists(root.resolve("mvnw"))) {
            version = version.replaceFirst(" \\(commit .*", "") + " " + BenchEnvironment.commit(root);
        }
        return new BenchSystem(name, version, List.of(path, "server"));
    }

    static BenchSystem etcd(Path binary) throws IOException {
        if (!Files.isExecutable(binary)) {
            throw new IOException(binary + " cannot be executed: name an etcd binary with --etcd FILE (Debian: apt-get "
                    + "install etcd-server), or measure Binnacle alone with --alone");
        }
        List<String> lockFlags = MemoryLock.isAllowed()
                ? MemoryLock.flagIn(Shell.script(Shell.quote(binary.toString()) + " --help 2>&1 || true")).stream()
                        .toList()
                : List.of();
        return new BenchSystem(
                "etcd", readVersion(binary.toString(), "--version"), List.of(binary.toString()), null, lockFlags);
    }

    private static String readVersion(String... command) throws IOException {
        return versionIn(Shell.runLong(command));
    }

    /** Every build of Binnacle prints the same version of etcd, so its own version comes first. */
    static String versionIn(String output) {
        return Stream.of("Binnacle Version: ", "etcd Version: ", "")
                .flatMap(label -> output.lines()
                        .filter(line -> line.startsWith(label))
                        .map(line -> line.substring(label.length()).strip()))
                .findFirst()
                .orElse("unknown");
    }
}
