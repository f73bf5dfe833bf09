package dev.binnacle.distribution;

import dev.binnacle.local.Shell;
import dev.binnacle.notices.LibraryNotices;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/**
 * The package for Debian and Ubuntu: the application in {@code /usr/lib/binnacle}, its configuration in {@code
 * /etc/binnacle}, and a systemd unit.
 */
final class DebianPackage {
    private static final String CONFIGURATION = "/etc/binnacle/binnacle.yml";
    /** It may hold a password. The script postinst gives it to the group of the service. */
    private static final int CONFIGURATION_MODE = 0640;
    /** Maintainer scripts, which dpkg runs before and after its steps. */
    private static final List<String> SCRIPTS = List.of("preinst", "postinst", "prerm", "postrm");

    private static final List<String> FOLDERS = List.of(
            ".",
            "./etc",
            "./etc/binnacle",
            "./usr",
            "./usr/bin",
            "./usr/lib",
            "./usr/lib/binnacle",
            "./usr/lib/systemd",
            "./usr/lib/systemd/system",
            "./usr/share",
            "./usr/share/bash-completion",
            "./usr/share/bash-completion/completions",
            "./usr/share/binnacle",
            "./usr/share/doc",
            "./usr/share/doc/binnacle",
            "./usr/share/man",
            "./usr/share/man/man1");

    private DebianPackage() {}

    static void write(Path packages, ApplicationFolder application, TargetSystem system) throws IOException {
        PackageInfo info = application.info();
        String architecture = info.architecture().toString();
        String version = info.debianVersion();
        Path files = application.packageFiles();
        Path data = packages.resolve("data.tar.gz");
        Path control = packages.resolve("control.tar.gz");
        TarWriter.write(data, info, tar -> addData(tar, application.root(), files));
        long installedKib = sizeBytes(application.root()) / 1024;
        TarWriter.write(control, info, tar -> {
            tar.addText(
                    "./control",
                    TarWriter.READABLE,
                    Files.readString(files.resolve("debian/control"))
                            .replace("${version}", version)
                            .replace("${libc}", libcOf(system))
                            .replace("${architecture}", architecture)
                            .replace("${installed-size}", Long.toString(installedKib)));
            tar.addText("./conffiles", TarWriter.READABLE, CONFIGURATION + "\n");
            for (String script : SCRIPTS) {
                tar.addText("./" + script, TarWriter.EXECUTABLE, Files.readString(files.resolve("debian/" + script)));
            }
        });
        Path file = packages.resolve("binnacle_" + version + "_" + architecture + ".deb");
        try (OutputStream out = Files.newOutputStream(file);
                ArArchiveOutputStream archive = new ArArchiveOutputStream(out)) {
            add(archive, "debian-binary", "2.0\n".getBytes(StandardCharsets.US_ASCII), info);
            add(archive, control, info);
            add(archive, data, info);
        }
        Files.delete(control);
        Files.delete(data);
    }

    /** The JDK for another processor is that of a distribution, and is built for the C library beside it. */
    private static String libcOf(TargetSystem system) throws IOException {
        if (system.isBuildMachine()) {
            return "libc6";
        }
        String version = Shell.run(
                "dpkg-query",
                "--admindir=" + system.root().resolve("var/lib/dpkg"),
                "--show",
                "--showformat=${source:Upstream-Version}",
                "libc6");
        return "libc6 (>= " + version + ")";
    }

    private static void addData(TarWriter tar, Path application, Path files) throws IOException {
        for (String folder : FOLDERS) {
            tar.addFolder(folder, TarWriter.EXECUTABLE);
        }
        for (String folder : List.of("bin", "lib", "runtime")) {
            tar.addTree(application.resolve(folder), "./usr/lib/binnacle/" + folder);
        }
        tar.addLink("./usr/bin/binnacle", "../lib/binnacle/bin/binnacle");
        tar.addFile("." + CONFIGURATION, application.resolve("conf/binnacle.yml"), CONFIGURATION_MODE);
        tar.addFile(
                "./usr/lib/systemd/system/binnacle.service",
                files.resolve("systemd/binnacle.service"),
                TarWriter.READABLE);
        tar.addFile("./usr/share/man/man1/binnacle.1", files.resolve("man/binnacle.1"), TarWriter.READABLE);
        tar.addFile(
                "./usr/share/bash-completion/completions/binnacle",
                files.resolve("completion/binnacle"),
                TarWriter.READABLE);
        tar.addFile(
                "./usr/share/binnacle/prometheus-alerts.yml",
                application.resolve(ApplicationFolder.ALERT_RULES),
                TarWriter.READABLE);
        tar.addFile("./usr/share/doc/binnacle/copyright", application.resolve("LICENSE"), TarWriter.READABLE);
        tar.addFile(
                "./usr/share/doc/binnacle/" + LibraryNotices.FILE_NAME,
                application.resolve(LibraryNotices.FILE_NAME),
                TarWriter.READABLE);
    }

    private static long sizeBytes(Path folder) throws IOException {
        long total = 0;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                total += Files.size(file);
            }
        }
        return total;
    }

    private static void add(ArArchiveOutputStream archive, Path file, PackageInfo info) throws IOException {
        archive.putArchiveEntry(entry(file.getFileName().toString(), Files.size(file), info));
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(archive);
        }
        archive.closeArchiveEntry();
    }

    private static void add(ArArchiveOutputStream archive, String name, byte[] content, PackageInfo info)
            throws IOException {
        archive.putArchiveEntry(entry(name, content.length, info));
        archive.write(content);
        archive.closeArchiveEntry();
    }

    private static ArArchiveEntry entry(String name, long sizeBytes, PackageInfo info) {
        return new ArArchiveEntry(
                name, sizeBytes, 0, 0, 0100644, info.fileTime().getEpochSecond());
    }
}
