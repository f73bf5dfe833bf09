package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.injection.FileBytes;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.ProcessFaults;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.local.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** The faults that kill nodes, destroy some of their data, and start them again. */
final class Damage {
    private static final int FILES_NAMED_MAX = 5;

    /** Chooses files by their paths within the directory of a node. */
    static final class Glob {
        private final String text;
        private final PathMatcher matcher;

        /** @throws IllegalArgumentException if it is malformed */
        Glob(String text) {
            this.text = text;
            this.matcher = FileSystems.getDefault().getPathMatcher("glob:" + text);
        }

        /** Returns one that has data. */
        private Path chooseIn(Node node, Random random) throws IOException {
            List<Path> all;
            try (Stream<Path> files = Files.walk(node.directory())) {
                all = files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                        .map(node.directory()::relativize)
                        .sorted()
                        .toList();
            }
            List<Path> matching = new ArrayList<>();
            for (Path file : all) {
                if (matcher.matches(file)
                        && FileBytes.usedBytes(node.directory().resolve(file)) > 0) {
                    matching.add(file);
                }
            }
            if (matching.isEmpty()) {
                throw new IOException("no file with data matches '" + text + "' in the directory() of " + node
                        + ", which has such files as " + all.subList(0, Math.min(FILES_NAMED_MAX, all.size())));
            }
            return matching.get(random.nextInt(matching.size()));
        }
    }

    /** Returns what it has done to a node that has ended. */
    private interface OfNode {
        String apply(NodeCluster cluster, Node node) throws IOException;
    }

    /** One of the methods of {@link FileBytes}. */
    private interface OfFile {
        String apply(Path file, Random random) throws IOException;
    }

    private Damage() {}

    /** The directory itself stays, because it may be a mount. */
    static InjectableFault<NodeCluster> wipe(TargetSelector target) {
        return ofNodes("wipe", target, (_, node) -> {
            List<Path> entries;
            try (Stream<Path> listed = Files.list(node.directory())) {
                entries = listed.toList();
            }
            for (Path entry : entries) {
                Directories.delete(entry);
            }
            return "its directory was emptied";
        });
    }

    static InjectableFault<NodeCluster> flipBit(TargetSelector target, Glob files) {
        return ofFile("flip-bit", target, files, (file, random) -> FileBytes.flipBit(file, Long.MAX_VALUE, random));
    }

    static InjectableFault<NodeCluster> truncate(TargetSelector target, Glob files) {
        return ofFile("truncate", target, files, FileBytes::truncate);
    }

    private static InjectableFault<NodeCluster> ofFile(String name, TargetSelector target, Glob files, OfFile damage) {
        return ofNodes(name, target, (cluster, node) -> {
            Path chosen = files.chooseIn(node, cluster.random());
            Path file = node.directory().resolve(chosen);
            Path intact = cluster.intactFiles().copy(node, file);
            String done = damage.apply(file, cluster.random()) + chosen;
            cluster.intactFiles().offer(node, file, intact);
            return done;
        });
    }

    private static InjectableFault<NodeCluster> ofNodes(String name, TargetSelector target, OfNode damage) {
        Map<String, String> done = new HashMap<>();
        return MemberFault.simultaneous(
                name,
                Set.of(),
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> done.put(member, killAndApply(damage, cluster, member)),
                        (cluster, member) -> ProcessFaults.verifyNoProcess(cluster, member)
                                .and(Verification.verified(done.getOrDefault(member, ""))),
                        NodeCluster::restart,
                        (_, _) -> Verification.verified("it was started again"))); // and may rightly refuse its files
    }

    private static String killAndApply(OfNode damage, NodeCluster cluster, String member) throws IOException {
        cluster.kill(member);
        try {
            return damage.apply(cluster, cluster.node(member));
        } catch (IOException | UncheckedIOException e) {
            cluster.restart(member);
            throw new IOException(e.getClass() == IOException.class ? e.getMessage() : e.toString(), e);
        }
    }
}
