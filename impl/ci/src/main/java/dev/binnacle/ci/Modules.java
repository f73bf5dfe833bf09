package dev.binnacle.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The Maven modules in the order of the build, in which a module follows all that it uses. */
record Modules(List<MavenModule> all) {
    private static final Pattern FOLDER = Pattern.compile("<module>(.*)</module>");

    record MavenModule(String folder, String pom) {
        boolean uses(String other) {
            return pom.contains("<artifactId>binnacle-" + other.substring(other.lastIndexOf('/') + 1) + "<");
        }
    }

    Modules {
        all = List.copyOf(all);
    }

    static Modules read(Path root) throws IOException {
        List<MavenModule> modules = new ArrayList<>();
        var folder = FOLDER.matcher(Files.readString(root.resolve("pom.xml")));
        while (folder.find()) {
            Path pom = root.resolve(folder.group(1)).resolve("pom.xml");
            modules.add(new MavenModule(folder.group(1), Files.readString(pom)));
        }
        return new Modules(modules);
    }

    List<String> folders() {
        return all.stream().map(MavenModule::folder).toList();
    }

    /** The innermost module that has this file. */
    Optional<String> ownerOf(String file) {
        return folders().stream()
                .filter(folder -> file.startsWith(folder + "/"))
                .max(Comparator.comparingInt(String::length));
    }

    /** These modules, and all that use one of them directly or through others. */
    Set<String> withUsers(Set<String> folders) {
        Set<String> found = new HashSet<>(folders);
        for (MavenModule module : all) {
            if (found.stream().anyMatch(module::uses)) {
                found.add(module.folder());
            }
        }
        return found;
    }
}
