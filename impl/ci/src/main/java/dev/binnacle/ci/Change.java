package dev.binnacle.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the files that differ from a commit can affect. This is an estimate that saves a developer's time; a landing
 * runs everything.
 *
 * @param affectedModules in the order of the build
 */
record Change(List<String> files, List<String> affectedModules, boolean affectsEverything) {
    /** These lie in a module, but the suites, the tests of all modules or the launcher read them. */
    private static final List<String> SHARED =
            List.of("impl/ci/", "impl/system-tests/src/", "impl/distribution/src/main/package/lib/");

    /** Its tests read the text of all sources and pages. */
    private static final String READS_ALL_TEXT = "impl/conventions";

    Change {
        files = List.copyOf(files);
        affectedModules = List.copyOf(affectedModules);
    }

    static Change ofEverything(Modules modules) {
        return new Change(List.of(), modules.folders(), true);
    }

    /** Includes the changes that are not committed, and new files that git does not ignore. */
    static Change since(String commit, Path root, Modules modules) throws IOException, InterruptedException {
        List<String> files = new ArrayList<>(git(root, "diff", "-z", "--name-only", "--no-renames", commit, "--"));
        files.addAll(git(root, "ls-files", "-z", "--others", "--exclude-standard"));
        Set<String> changed = new HashSet<>();
        for (String file : files.stream().filter(file -> !isPage(file)).toList()) {
            var owner = modules.ownerOf(file);
            if (owner.isEmpty() || SHARED.stream().anyMatch(file::startsWith)) {
                return ofEverything(modules);
            }
            changed.add(owner.get());
        }
        Set<String> affected = new HashSet<>(modules.withUsers(changed));
        if (!files.isEmpty()) {
            affected.add(READS_ALL_TEXT);
            filesThatName(files, root).forEach(file -> modules.ownerOf(file).ifPresent(affected::add));
        }
        return new Change(
                files, modules.folders().stream().filter(affected::contains).toList(), false);
    }

    boolean affects(Check check) {
        if (affectsEverything) {
            return true;
        }
        return check.covers().isEmpty()
                ? !files.isEmpty()
                : check.covers().stream().anyMatch(this::affects);
    }

    private boolean affects(String path) {
        return affectedModules.contains(path)
                || files.stream().anyMatch(file -> file.equals(path) || file.startsWith(path + "/"));
    }

    private static boolean isPage(String file) {
        return file.endsWith(".md") || file.startsWith("docs/");
    }

    /** Tests and planted bugs read files outside their module, which no POM shows. */
    private static List<String> filesThatName(List<String> files, Path root) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("grep", "-z", "-l", "-I", "-F", "--untracked"));
        files.forEach(file -> arguments.addAll(List.of("-e", file.substring(file.lastIndexOf('/') + 1))));
        arguments.addAll(List.of("--", "*/src/test/*", "impl/mutation/catalogue"));
        return git(root, arguments.toArray(String[]::new));
    }

    private static List<String> git(Path root, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        Process git = new ProcessBuilder(command).directory(root.toFile()).start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        String error = new String(git.getErrorStream().readAllBytes(), UTF_8);
        if (git.waitFor() > 1) { // grep exits with 1 if it finds nothing
            throw new IllegalArgumentException("git " + arguments[0] + " has failed: " + error.strip());
        }
        return Stream.of(output.split("\0", -1)).filter(name -> !name.isEmpty()).toList();
    }
}
