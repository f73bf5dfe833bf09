package dev.binnacle.distribution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Creates all packages in the folder {@code target/packages} of this module, or those for another processor in {@code
 * target/packages-ARCH}. The same sources and the same JDK give the same bytes, except for the AOT cache.
 */
public final class PackageCommand {
    private static final List<String> EXAMPLES = List.of(
            "three-members.sh",
            "raft-adapters/pysyncobj_adapter.py",
            "raft-adapters/etcd/main.go",
            "raft-adapters/etcd/go.mod",
            "raft-adapters/etcd/go.sum",
            "raft-adapters/hashicorp/bubbles.go",
            "raft-adapters/hashicorp/node.go",
            "raft-adapters/hashicorp/transport.go",
            "raft-adapters/hashicorp/storage.go",
            "raft-adapters/hashicorp/go.mod",
            "raft-adapters/hashicorp/go.sum",
            "raft-adapters/hashicorp/old-snapshot.script",
            "raft-adapters/hashicorp/stale-read.script",
            "raft-adapters/hashicorp/stuck-follower.script",
            "raft-adapters/openraft/Cargo.toml",
            "raft-adapters/openraft/late-read.script",
            "raft-adapters/openraft/src/main.rs",
            "raft-adapters/openraft/src/network.rs",
            "raft-adapters/openraft/src/storage.rs",
            "raft-adapters/raft-rs/Cargo.toml",
            "raft-adapters/raft-rs/src/main.rs");

    private PackageCommand() {}

    /**
     * Arguments: the folder of the module, the version, the time stamp of all packaged files, the etcdctl for the
     * image or an empty text, the root of the {@link TargetSystem}, and the class path of the {@link ToolsFolder}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path module = Path.of(arguments[0]);
        TargetSystem system =
                TargetSystem.at(Path.of(arguments[4]).toAbsolutePath().normalize());
        PackageInfo info = new PackageInfo(arguments[1], system.architecture(), Instant.parse(arguments[2]));
        String suffix = system.isBuildMachine() ? "" : "-" + info.architecture();
        Path packages = module.resolve("target/packages" + suffix);
        ApplicationFolder application =
                ApplicationFolder.create(module, module.resolve("target/binnacle" + suffix), info);

        String name = "binnacle-" + info.version();
        Path tools = ToolsFolder.create(module, arguments[5]);
        TarWriter.Contents archive = tar -> {
            tar.addTree(application.root(), name);
            tar.addTree(tools, name + "/lib/tools");
            for (String example : EXAMPLES) {
                tar.addFile(
                        name + "/examples/" + example,
                        module.resolve("../../docs/examples/" + example),
                        TarWriter.READABLE);
            }
        };
        if (system.isBuildMachine()) {
            TarWriter.write(packages.resolve(name + "-no-runtime.tar.gz"), info, archive);
        }
        application.addRuntime(system);
        Path archiveFile = packages.resolve(name + "-linux-" + info.architecture() + ".tar.gz");
        ImageFileSystem image = new ImageFileSystem(application, system, etcdTools(arguments[3]));
        writeSideBySide(
                () -> TarWriter.write(archiveFile, info, archive),
                () -> DebianPackage.write(packages, application, system),
                () -> ContainerImage.write(packages, image, info));
        Deployments.write(module, packages, info);
    }

    private interface PackageWriter {
        void write() throws IOException;
    }

    /** Each writer spends its time on compression, which uses one core. */
    private static void writeSideBySide(PackageWriter... writers) {
        Stream.of(writers).parallel().forEach(writer -> {
            try {
                writer.write();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** An etcdutl beside the etcdctl is included, too. */
    private static SortedMap<String, Path> etcdTools(String etcdctl) {
        SortedMap<String, Path> tools = new TreeMap<>();
        if (!etcdctl.isEmpty()) {
            tools.put("etcdctl", Path.of(etcdctl));
            Path etcdutl = Path.of(etcdctl).resolveSibling("etcdutl");
            if (Files.exists(etcdutl)) {
                tools.put("etcdutl", etcdutl);
            }
        }
        return tools;
    }
}
