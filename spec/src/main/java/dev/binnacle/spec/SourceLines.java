package dev.binnacle.spec;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Quotes the lines of the Raft core that a failure of the proof names. */
final class SourceLines {
    private static final Pattern PLACE = Pattern.compile("\\((\\w+)\\.java:([1-9]\\d*)\\)");
    private static final String SOURCES = "impl/raft/src/main/java";
    private static final List<String> PACKAGES = List.of("", "core/", "log/", "quorum/");

    private SourceLines() {}

    /** Adds the source below each line with a place such as {@code (Leader.java:12)}. */
    static String addTo(String failure) {
        return failure.lines()
                .map(line -> line
                        + sourceOf(line)
                                .map(source -> "\n         " + source.strip())
                                .orElse(""))
                .collect(Collectors.joining("\n"));
    }

    private static Optional<String> sourceOf(String line) {
        Matcher place = PLACE.matcher(line);
        Optional<Path> file = !place.find()
                ? Optional.empty()
                : PACKAGES.stream()
                        .flatMap(each -> fileOf("dev/binnacle/raft/" + each + place.group(1)).stream())
                        .findFirst();
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Files.readAllLines(file.get()).stream()
                            .skip(Long.parseLong(place.group(2)) - 1)
                            .findFirst();
        } catch (IOException e) {
            return Optional.empty(); // the failure still names the line
        }
    }

    /** Only the checkout in which a class was built is known to have its source. */
    private static Optional<Path> fileOf(String className) {
        URL url = SourceLines.class.getResource("/" + className + ".class");
        if (url == null) {
            return Optional.empty();
        }
        Path classFile = Path.of(URI.create(url.toString().replaceFirst("^jar:", "")));
        return Stream.iterate(classFile, folder -> folder != null, Path::getParent)
                .map(folder -> folder.resolve(SOURCES).resolve(className + ".java"))
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
