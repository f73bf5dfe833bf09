package dev.binnacle.notices;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The text that names each bundled library with its licenses, and repeats the license and notice files in its jar. */
public final class LibraryNotices {
    public static final String FILE_NAME = "THIRD-PARTY-NOTICES";

    private static final String OWN_PREFIX = "binnacle-";
    private static final Pattern NOTICE_FILE = Pattern.compile("(?i)(.*[/-])?(licen[sc]e|notice|copying)[^/]*");
    private static final Pattern NEEDS_ITS_TEXT = Pattern.compile("(?i).*\\b(BSD|MIT(?!-0))\\b.*");
    private static final String INTRODUCTION = """
            Binnacle contains the libraries below. Each jar is listed with its Maven coordinates, under which its
            authors publish it, and with the licenses that they declare for it. Their sources are published under
            the same coordinates. The license and notice files of the libraries follow the list. A package with a
            Java runtime has the notices of the runtime in runtime/legal.

            The packages change some jars: signatures and native libraries for other platforms are removed.
            """;

    private LibraryNotices() {}

    /** Arguments: the folder for the file, and the names of the jars with semicolons between them. */
    public static void main(String[] arguments) throws IOException {
        write(Path.of(arguments[0]), List.of(arguments[1].split(";", -1)));
    }

    /** Writes the notices of jars that are on the class path of this program, and returns the file. */
    public static Path write(Path folder, List<String> jarNames) throws IOException {
        List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        return Files.writeString(folder.resolve(FILE_NAME), of(jarNames, classPath));
    }

    /**
     * @param jarNames the files that the packages contain; Binnacle's own jars are left out of the text
     * @param classPath has these jars at their places in the local Maven repository
     * @throws IOException if the origin or the license of a jar is unknown
     */
    public static String of(List<String> jarNames, List<Path> classPath) throws IOException {
        StringBuilder text = new StringBuilder(INTRODUCTION);
        Map<String, Set<String>> jarsByNotice = new LinkedHashMap<>();
        for (String name : new TreeSet<>(jarNames)) {
            if (name.startsWith(OWN_PREFIX)) {
                continue;
            }
            Path jar = classPath.stream()
                    .filter(entry -> entry.endsWith(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException(name + " is not on the class path, so its license is unknown"));
            LibraryPom pom = LibraryPom.of(jar);
            text.append(
                    "\n%s\n    %s\n    %s\n".formatted(name, pom.coordinates(), String.join("\n    ", pom.licenses())));
            for (String notice : noticesOf(jar, pom)) {
                jarsByNotice
                        .computeIfAbsent(notice.replace("\r", "").strip(), _ -> new TreeSet<>())
                        .add(name);
            }
        }
        jarsByNotice.forEach((notice, jars) ->
                text.append("\n%s\nFrom %s\n\n%s\n".formatted("=".repeat(80), String.join("\n     ", jars), notice)));
        return text.toString();
    }

    /** The MIT and BSD licenses require their text in every copy, but some authors leave it out of their jars. */
    private static List<String> noticesOf(Path jar, LibraryPom pom) throws IOException {
        List<String> notices = noticesIn(jar);
        if (!notices.isEmpty() || !pom.licenses().stream().allMatch(NEEDS_ITS_TEXT.asMatchPredicate())) {
            return notices;
        }
        String resource = "licenses/" + pom.coordinates().split(":", 2)[0] + ".txt";
        try (InputStream file = LibraryNotices.class.getResourceAsStream(resource)) {
            if (file == null) {
                throw new IOException(jar.getFileName() + " lacks the text of its license; add it as " + resource);
            }
            return List.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> noticesIn(Path jar) throws IOException {
        List<String> notices = new ArrayList<>();
        try (ZipFile content = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(content.entries())) {
                if (NOTICE_FILE.matcher(entry.getName()).matches()
                        && !entry.getName().endsWith(".class")) {
                    try (InputStream file = content.getInputStream(entry)) {
                        notices.add(new String(file.readAllBytes(), StandardCharsets.UTF_8));
                    }
                }
            }
        }
        return notices;
    }
}
