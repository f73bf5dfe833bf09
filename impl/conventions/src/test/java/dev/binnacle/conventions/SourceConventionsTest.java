package dev.binnacle.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Conventions for source files. */
class SourceConventionsTest {
    private static final int COLUMNS_MAX = 120;
    private static final Pattern UNBREAKABLE = Pattern.compile(" *([+?:] |@\\w+\\(.*)?\".*\"[),;]*( \\{)?|import .*");
    private static final Pattern MEANINGLESS_PACKAGE =
            Pattern.compile("package dev\\.binnacle\\.(.*\\.)?(util|utils|common|helper|helpers|manager|impl)\\b");
    /** Concatenated, so that the pattern does not match this file. */
    private static final Pattern UNFINISHED_WORK = Pattern.compile("//.*\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");

    @Test
    void every_package_of_main_is_null_marked() {
        Stream<Path> folders = SourceTree.javaFiles().stream()
                .filter(file -> SourceTree.nameOf(file).contains("/src/main/java/"))
                .map(Path::getParent)
                .distinct();

        assertThat(folders).allSatisfy(folder -> {
            Path packageInfo = folder.resolve("package-info.java");
            assertThat(packageInfo).exists();
            assertThat(SourceTree.read(packageInfo)).contains("@NullMarked");
        });
    }

    @Test
    void no_package_has_a_meaningless_name() {
        assertThat(filesWith(MEANINGLESS_PACKAGE)).isEmpty();
    }

    @Test
    void no_comment_marks_unfinished_work() {
        assertThat(filesWith(UNFINISHED_WORK)).isEmpty();
    }

    /** That method fails in a changed root directory, whose mount is not visible. The files of the log go on then. */
    @Test
    void a_member_does_not_depend_on_finding_its_mount() {
        assertThat(filesWith(Pattern.compile("Files\\.getFileStore\\(")))
                .filteredOn(name -> name.matches("impl/[^/]+/src/main/.*"))
                .containsExactlyInAnyOrder(
                        "impl/wal/src/main/java/dev/binnacle/wal/disk/FileSystemStorage.java",
                        "impl/wal/src/main/java/dev/binnacle/wal/disk/UncachedFile.java");
    }

    /** A string may be longer: once it is cut in two, nobody can search for it. */
    @Test
    void no_line_of_java_is_too_wide() {
        List<String> wide = new ArrayList<>();
        for (Path file : SourceTree.javaFiles()) {
            boolean isInTextBlock = false;
            for (String line : SourceTree.read(file).lines().toList()) {
                if (line.length() > COLUMNS_MAX
                        && !isInTextBlock
                        && !UNBREAKABLE.matcher(line).matches()) {
                    wide.add(SourceTree.nameOf(file) + ": " + line.strip());
                }
                isInTextBlock ^= line.split("\"{3}", -1).length % 2 == 0;
            }
        }

        assertThat(wide).isEmpty();
    }

    private static List<String> filesWith(Pattern pattern) {
        return SourceTree.javaFiles().stream()
                .filter(Files::isRegularFile)
                .filter(file -> pattern.matcher(SourceTree.read(file)).find())
                .map(SourceTree::nameOf)
                .toList();
    }
}
