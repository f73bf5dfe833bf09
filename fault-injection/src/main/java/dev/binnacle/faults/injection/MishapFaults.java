package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.injection.FileDamage.Part;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.ProcessFaults;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.local.Directories;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.Set;

/** Faults that lose no data, although they may look like a loss to the member. */
final class MishapFaults {
    static final Set<Capability> REQUIRED = EnumSet.of(Capability.MISHAPS, Capability.FILES, Capability.PROCESSES);

    /** The standard streams use up this limit. */
    private static final String OPEN_FILES_MAX = "3";

    private MishapFaults() {}

    /** Starts the member with an empty directory in place of a part. Healing brings the old content back. */
    static InjectableFault<CampaignCluster> unmount(Part part, TargetSelector target) {
        return MemberFault.simultaneous(
                "unmount " + part,
                REQUIRED,
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> {
                            cluster.kill(member);
                            Path mountPoint = mountPoint(part, cluster, member);
                            Files.move(mountPoint, unmounted(cluster, member));
                            Files.createDirectory(mountPoint);
                            cluster.restart(member, true);
                        },
                        (cluster, member) ->
                                Verification.of(Files.exists(unmounted(cluster, member)), "started without it"),
                        (cluster, member) -> mount(mountPoint(part, cluster, member), cluster, member),
                        (cluster, member) -> Verification.of(
                                Files.notExists(unmounted(cluster, member)), "the old files are back")));
    }

    /** A member that has written nothing to the mount point keeps running. Otherwise the next boot hides its files. */
    private static void mount(Path mountPoint, CampaignCluster cluster, String member) throws IOException {
        try {
            Files.move(unmounted(cluster, member), mountPoint, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException notEmpty) {
            cluster.kill(member);
            Directories.delete(mountPoint);
            Files.move(unmounted(cluster, member), mountPoint);
        }
        cluster.restart(member, true);
    }

    private static Path mountPoint(Part part, CampaignCluster cluster, String member) {
        return FileDamage.directoryOf(part, cluster.volume(member).dataDirectory());
    }

    private static Path unmounted(CampaignCluster cluster, String member) {
        return cluster.volume(member).directory().resolve("unmounted");
    }

    /** Each attempt of the running member to open a file or a connection fails with EMFILE. */
    static InjectableFault<CampaignCluster> limitFiles(TargetSelector target) {
        return new MemberFault<>(
                "limit-files",
                REQUIRED,
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> prlimit(cluster, member, "--nofile=" + OPEN_FILES_MAX + ":"),
                        (cluster, member) -> Verification.verified("prlimit accepted"),
                        (cluster, member) -> {
                            liftLimit(cluster, member);
                            cluster.restart(member);
                        },
                        ProcessFaults::verifyRunning));
    }

    /** A JVM runs with its hard limit. */
    private static void liftLimit(CampaignCluster cluster, String member) throws IOException {
        try {
            String hardLimit = prlimit(cluster, member, "--nofile").strip();
            prlimit(cluster, member, "--nofile=" + hardLimit + ":");
        } catch (IOException e) {
            if (cluster.isRunning(member)) {
                throw e;
            }
        }
    }

    private static String prlimit(CampaignCluster cluster, String member, String limit) throws IOException {
        if (!cluster.isRunning(member)) {
            throw new IOException(member + " is not running");
        }
        return Shell.run("prlimit", "--pid=" + cluster.process(member).pid(), "--output=HARD", "--noheadings", limit);
    }
}
