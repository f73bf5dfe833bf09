package dev.binnacle.distribution;

import dev.binnacle.local.Shell;
import dev.binnacle.notices.LibraryNotices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The licenses and origins of what an image contains beside Binnacle, in {@code /usr/share}. */
final class ImageNotices {
    /** The Debian packages that the commands, their libraries and the locale come from. */
    private static final List<String> SYSTEM_PACKAGES = List.of(
            "coreutils",
            "dash",
            "libacl1",
            "libattr1",
            "libc-bin",
            "libc6",
            "libcap2",
            "libgcc-s1",
            "libpcre2-8-0",
            "libselinux1",
            "libstdc++6",
            "sed",
            "zlib1g");

    private static final String COMMON_LICENSES = "usr/share/common-licenses";
    private static final Pattern GO_MODULE = Pattern.compile("(?m)^\\t(?:mod|dep)\\t(\\S+)\\t(v\\S+)");
    private static final Pattern NOTICE_FILE = Pattern.compile("(?i)(licen[sc]e|notice|copying|patents).*");

    private ImageNotices() {}

    static void addTo(TarWriter tar, TargetSystem system, Map<String, Path> etcdTools) throws IOException {
        for (String name : SYSTEM_PACKAGES) {
            String copyright = "usr/share/doc/" + name + "/copyright";
            if (Files.isRegularFile(system.root().resolve(copyright))) {
                tar.addFile(copyright, system.root().resolve(copyright), TarWriter.READABLE);
            }
        }
        // Other systems than Debian and Ubuntu can build an image, but not a release.
        if (Files.isDirectory(system.root().resolve(COMMON_LICENSES))) {
            tar.addTree(system.root().resolve(COMMON_LICENSES), COMMON_LICENSES);
            tar.addText("usr/share/doc/SOURCES", TarWriter.READABLE, sourcesOf(system));
        }
        for (Map.Entry<String, Path> tool : etcdTools.entrySet()) {
            String name = "usr/share/doc/" + tool.getKey() + "/" + LibraryNotices.FILE_NAME;
            tar.addText(name, TarWriter.READABLE, ofGoProgram(tool.getValue()));
        }
    }

    private static String sourcesOf(TargetSystem system) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "dpkg-query",
                "--admindir=" + system.root().resolve("var/lib/dpkg"),
                "--showformat=${Package} ${Version}: apt-get source ${source:Package}=${source:Version}\\n",
                "--show"));
        command.addAll(SYSTEM_PACKAGES);
        return """
                This image has unchanged files of the packages below. Their licenses are in /usr/share/doc/NAME/copyright
                and in /usr/share/common-licenses. Each line has the command that gets the complete sources of a package
                on the system that is described at the end. The notices of Binnacle are in /usr/lib/binnacle.

                %s

                %s""".formatted(Shell.run(command), Files.readString(system.root().resolve("usr/lib/os-release")));
    }

    /** A program of Go names the modules that it was built from. */
    private static String ofGoProgram(Path program) throws IOException {
        String description = Shell.run("go", "version", "-m", program.toString());
        List<String> modules = GO_MODULE
                .matcher(description)
                .results()
                .map(module -> module.group(1) + "@" + module.group(2))
                .toList();
        if (modules.isEmpty()) {
            throw new IOException(program + " names no modules, so its licenses are unknown; use build-packages");
        }
        Shell.runLong(Stream.concat(Stream.of("go", "mod", "download"), modules.stream())
                .toList());
        Path cache = Path.of(Shell.run("go", "env", "GOMODCACHE"));
        StringBuilder text = new StringBuilder("""
                This program contains the modules below, and Go's standard library, which has the same
                license as the modules of golang.org/x.
                """);
        for (String module : modules) {
            String folder = module.replaceAll("[A-Z]", "!$0").toLowerCase(Locale.ROOT);
            text.append("\n%s\nFrom %s\n".formatted("=".repeat(80), module));
            for (Path notice : noticesIn(cache.resolve(folder))) {
                text.append('\n').append(Files.readString(notice));
            }
        }
        return text.toString();
    }

    private static List<Path> noticesIn(Path module) throws IOException {
        try (Stream<Path> files = Files.list(module)) {
            List<Path> notices = files.filter(Files::isRegularFile)
                    .filter(file ->
                            NOTICE_FILE.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
            if (notices.isEmpty()) {
                throw new IOException(module + " has no license, so the image must not contain it");
            }
            return notices;
        }
    }
}
