package dev.binnacle.faults.store;

import dev.binnacle.harness.host.Capability;
import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The file of {@code --store}, which says how to start a store and what it supports.
 *
 * @param path absolute; the commands run in its folder
 * @param start runs one member in the foreground
 * @param before runs before each new cluster; null for nothing
 */
public record StoreFile(
        Path path,
        String name,
        String version,
        CommandTemplate start,
        @Nullable CommandTemplate before,
        int memberCount,
        StoreApi api) {
    static final List<String> PLACEHOLDERS =
            List.of("client", "data", "name", "peer", "advertised-peer", "peers", "state", "spare", "run", "flags");

    private static final long BEFORE_TIMEOUT_S = 120;

    /** @throws IOException with the line and the reason, if the file is malformed */
    public static StoreFile read(Path path) throws IOException {
        return new StoreFileParser(path).parse();
    }

    /** The folder in which the commands run. */
    public Path folder() {
        return Objects.requireNonNull(path.getParent());
    }

    /** Runs the command {@code before} for a cluster that has this folder. */
    public void prepare(Path clusterFolder) throws IOException {
        if (before == null) {
            return;
        }
        Path log = clusterFolder.resolve("before.log");
        Process process = ManagedProcess.builderOf(
                        before.command(folder(), Map.of("run", List.of(clusterFolder.toString()))))
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        process.onExit()
                .completeOnTimeout(process, BEFORE_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IOException("the command 'before' of " + path + " did not end within " + BEFORE_TIMEOUT_S + " s");
        }
        if (process.exitValue() != 0) {
            throw new IOException("the command 'before' of " + path + " ended with " + process.exitValue() + ": "
                    + ManagedProcess.endOfLog(log));
        }
    }

    /**
     * Creates the data dir of a member, and returns the command that starts it.
     *
     * @param state {@code new} or {@code existing}, as for etcd's {@code --initial-cluster-state}
     */
    public List<String> prepareStart(
            MemberSpec member, List<MemberSpec> cluster, String state, Path clusterFolder, List<String> flags)
            throws IOException {
        Files.createDirectories(member.dataDir());
        // A member that cannot be told the address of its proxy must be known by the address on which it listens.
        String peers = cluster.stream()
                .map(each ->
                        each.name() + "=" + (start.uses("advertised-peer") ? each.peerUrl() : each.peerListenUrl()))
                .collect(Collectors.joining(","));
        return start.command(
                folder(),
                Map.of(
                        "client", address(member.clientUrls()),
                        "data", List.of(member.dataDir().toString()),
                        "name", List.of(member.name()),
                        "peer", address(member.peerListenUrl()),
                        "advertised-peer", address(member.peerUrl()),
                        "peers", List.of(peers),
                        "state", List.of(state),
                        "spare", List.of("127.0.0.1:" + FreePort.next()),
                        "run", List.of(clusterFolder.toString()),
                        "flags", flags));
    }

    private static List<String> address(String url) {
        return List.of(URI.create(url).getAuthority());
    }

    /** The faults that this store cannot have, with the reasons. */
    public Map<Capability, String> missingCapabilities(boolean hasProxies) {
        Map<Capability, String> missing = new EnumMap<>(Capability.class);
        for (Capability capability : Capability.values()) {
            String reason = switch (capability) {
                case PROCESSES -> "";
                case FILES, MISHAPS, CLOCKS, HEAP, FLAGS -> "needs knowledge of the store's files, flags or runtime";
                case DISKS, POWER_CUT -> unlessUsed("data");
                case ADMIN -> api.isKubernetes() ? "needs etcd's whole API" : "";
                case MEMBERSHIP -> api.isKubernetes() ? "needs etcd's whole API" : unlessUsed("state");
                default -> unlessUsed(hasProxies && start.uses("peer") ? "advertised-peer" : "peer");
            };
            if (!reason.isEmpty()) {
                missing.put(capability, reason);
            }
        }
        return missing;
    }

    private String unlessUsed(String placeholder) {
        return start.uses(placeholder) ? "" : "the start command has no {" + placeholder + "}";
    }
}
