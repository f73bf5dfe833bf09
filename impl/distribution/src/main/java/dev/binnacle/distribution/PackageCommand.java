package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Creates all packages in the folder {@code target/packages} of this module. The same sources and the same JDK give the
 * same bytes, except for the AOT cache.
 */
public final class PackageCommand {
    private PackageCommand() {}

    /**
     * Arguments: the folder of the module, the version, the time stamp of all packaged files, and the etcdctl for the
     * image or an empty text.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path module = Path.of(arguments[0]);
        PackageInfo info = new PackageInfo(arguments[1], Instant.parse(arguments[2]));
        Path target = module.resolve("target");
        Path packages = target.resolve("packages");
        ApplicationFolder application = ApplicationFolder.create(module, target.resolve("binnacle"), info);

        String name = "binnacle-" + info.version();
        TarWriter.write(
                packages.resolve(name + "-no-runtime.tar.gz"), info, tar -> tar.addTree(application.root(), name));
        application.addRuntime();
        TarWriter.write(
                packages.resolve(name + "-linux-" + ApplicationFolder.architecture() + ".tar.gz"),
                info,
                tar -> tar.addTree(application.root(), name));
        DebianPackage.write(packages, application, info);
        ContainerImage.write(
                packages,
                new ImageFileSystem(application, arguments[3].isEmpty() ? null : Path.of(arguments[3])),
                info);
    }
}
