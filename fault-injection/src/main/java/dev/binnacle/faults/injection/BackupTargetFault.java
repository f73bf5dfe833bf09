package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;

/** The directory of the continuous backup is a link, which points to a plain file during this fault. */
public final class BackupTargetFault implements InjectableFault<CampaignCluster> {
    public static final String NAME = "fail-backup";

    private static final String LINK = "backup";
    private static final String FILES = "backup-files";
    private static final String NO_DIRECTORY = "backup-away";

    BackupTargetFault() {}

    /** Creates the target in the directory of a cluster, and returns its URL. */
    public static String prepare(Path directory) throws IOException {
        Files.createDirectories(directory.resolve(FILES));
        Files.write(directory.resolve(NO_DIRECTORY), new byte[0]);
        pointTo(directory, FILES);
        return "file://" + directory.resolve(LINK).toAbsolutePath();
    }

    private static void pointTo(Path directory, String name) throws IOException {
        Path next = Files.createSymbolicLink(directory.resolve(LINK + ".next"), Path.of(name));
        Files.move(next, directory.resolve(LINK), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return Set.of(Capability.FILES);
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        pointTo(context.cluster().directory(), NO_DIRECTORY);
        return List.of();
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.of(
                Files.isRegularFile(context.cluster().directory().resolve(LINK)), "the target is no directory");
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) throws IOException {
        pointTo(context.cluster().directory(), FILES);
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) {
        return Verification.of(
                Files.isDirectory(context.cluster().directory().resolve(LINK)), "the target is a directory");
    }
}
