package dev.binnacle.system.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.binnacle.conventions.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The class files of the modules. */
final class BuiltClasses {
    static final String THIS_MODULE = "impl/system-tests";

    private BuiltClasses() {}

    /** Main classes of the modules that are built up to this one. Later ones only package them. */
    static JavaClasses mainClasses() {
        return importClasses("src/main/java", "target/classes");
    }

    static JavaClasses testClasses() {
        return importClasses("src/test/java", "target/test-classes");
    }

    private static JavaClasses importClasses(String sources, String classes) {
        List<Path> folders = SourceTree.modules().stream()
                .limit(SourceTree.modules().indexOf(THIS_MODULE) + 1L)
                .map(SourceTree.ROOT::resolve)
                .filter(module -> Files.exists(module.resolve(sources)))
                .map(module -> module.resolve(classes))
                .toList();
        for (Path folder : folders) {
            if (!Files.exists(folder)) {
                throw new IllegalStateException(SourceTree.nameOf(folder) + " is not built, so no rule could check it; "
                        + THIS_MODULE + " must depend on that module");
            }
        }
        return new ClassFileImporter().importPaths(folders);
    }
}
