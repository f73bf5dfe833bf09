package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.injection.FileDamage.FileKind;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Kills members, and starts them while every access to one of their files fails. The file is replaced by a link to
 * itself, because permissions do not stop root. Healing puts the file back and leaves the processes running.
 */
final class UnreadableFileFault implements InjectableFault<CampaignCluster> {
    private final FileKind kind;
    private final TargetSelector target;
    private final Map<String, Path> files = new TreeMap<>(); // by member

    UnreadableFileFault(FileKind kind, TargetSelector target) {
        this.kind = kind;
        this.target = target;
    }

    @Override
    public String name() {
        return "unreadable " + kind;
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return MishapFaults.REQUIRED;
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        CampaignCluster cluster = context.cluster();
        List<String> running =
                target.select(context).stream().filter(cluster::isRunning).toList();
        if (running.isEmpty()) {
            throw new IOException("the target is not running");
        }
        running.forEach(cluster::kill);
        try {
            for (String member : running) {
                Path file = new FileDamage(cluster.volume(member).dataDirectory(), context.random()).anyFileOf(kind);
                Files.move(file, hidden(cluster, member));
                files.put(member, file);
                Files.createSymbolicLink(file, file);
            }
        } catch (IOException e) {
            heal(context);
            throw e;
        } finally {
            for (String member : running) {
                cluster.restart(member);
            }
        }
        return running;
    }

    private static Path hidden(CampaignCluster cluster, String member) {
        return cluster.volume(member).directory().resolve("unreadable");
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.verified("links to themselves: " + files);
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) throws IOException {
        CampaignCluster cluster = context.cluster();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            putBack(hidden(cluster, file.getKey()), file.getValue());
            if (cluster.members().contains(file.getKey())) {
                cluster.restart(file.getKey());
            }
        }
    }

    /**
     * Puts the file in the place of its link. Without reading it, a member may have given a segment of its log another
     * name, or may have deleted a leftover.
     */
    static void putBack(Path hidden, Path original) throws IOException {
        Path folder = Objects.requireNonNull(original.getParent());
        if (Files.isDirectory(folder)) {
            try (Stream<Path> names = Files.list(folder)) {
                Optional<Path> link = names.filter(Files::isSymbolicLink).findFirst();
                if (link.isPresent()) {
                    Files.move(hidden, link.get(), StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
        Files.deleteIfExists(hidden);
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) {
        return Verification.of(files.values().stream().noneMatch(Files::isSymbolicLink), "the links are gone");
    }
}
