package dev.binnacle.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.binnacle.conventions.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles small classes that violate a rule, and checks that the rule finds them. */
@Tag("full")
class ArchitectureRulesTest {
    /** Opening all jars of the class path would take most of the time. */
    private static final String STORE_CLASSES =
            SourceTree.ROOT.resolve("impl/store/target/classes").toString();

    @TempDir
    private Path folder;

    @Test
    void a_dependency_of_raft_on_the_store_is_found() {
        JavaClasses classes = compileClassWith("raft", "dev.binnacle.store.KeyRange field;");

        assertViolationFound(Layer.RAFT.usesOnlyLowerLayers(), classes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.nio.file.Path field;",
                "java.io.InputStream field;",
                "java.net.URI field;",
                "java.time.Duration field;",
                "java.util.concurrent.ConcurrentHashMap<String, String> field;",
                "java.util.concurrent.TimeUnit field;",
                "java.lang.reflect.Method field;"
            })
    void a_dependency_of_the_core_on_other_jdk_packages_is_found(String member) {
        assertViolationFound(DeterminismRules.usesOnlyPureJdk(Layer.STORE), compileClassWith("store", member));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "long field = System.nanoTime();",
                "long field = System.currentTimeMillis();",
                "Object field = java.time.Instant.now();",
                "Object field = java.time.Clock.systemUTC();",
                "Object field = new java.util.Date();"
            })
    void a_clock_read_is_found(String member) {
        assertViolationFound(
                DeterminismRules.mustNotAccess(DeterminismRules.readsClock(), Layer.SIMULATION),
                compileClassWith("simulation", member));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Object field = new java.util.Random();",
                "Object field = new java.util.SplittableRandom();",
                "Object field = java.util.UUID.randomUUID();",
                "int field = java.util.concurrent.ThreadLocalRandom.current().nextInt();",
                "double field = Math.random();"
            })
    void an_unseeded_random_generator_is_found(String member) {
        assertViolationFound(
                DeterminismRules.mustNotAccess(DeterminismRules.usesUnseededRandom(), Layer.RAFT),
                compileClassWith("raft", member));
    }

    @Test
    void a_seeded_random_generator_is_allowed() {
        JavaClasses classes = compileClassWith("raft", "Object field = new java.util.SplittableRandom(7);");

        DeterminismRules.mustNotAccess(DeterminismRules.usesUnseededRandom(), Layer.RAFT)
                .check(classes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Object field = new Thread();",
                "Object field = Thread.currentThread();",
                "Object field = ThreadLocal.withInitial(() -> 1);",
                "Object field = java.util.concurrent.Executors.newCachedThreadPool();",
                "void method() throws Exception { wait(); }"
            })
    void the_use_of_a_thread_is_found(String member) {
        assertViolationFound(
                DeterminismRules.mustNotAccess(DeterminismRules.usesThreads(), Layer.STORE),
                compileClassWith("store", member));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String field = System.getenv(\"HOME\");",
                "void method() { System.out.println(); }",
                "Object field = Runtime.getRuntime();"
            })
    void an_access_to_the_process_is_found(String member) {
        assertViolationFound(
                DeterminismRules.mustNotAccess(DeterminismRules.accessesProcess(), Layer.RAFT),
                compileClassWith("raft", member));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void method() throws Exception { Thread.sleep(1); }",
                "void method() throws Exception { java.util.concurrent.TimeUnit.SECONDS.sleep(1); }",
                "void method() { java.util.concurrent.locks.LockSupport.parkNanos(1); }"
            })
    void a_sleep_is_found(String member) {
        assertViolationFound(
                noClasses().should().accessTargetWhere(DeterminismRules.sleeps()), compileClassWith("node", member));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.net.ServerSocket field;",
                "java.net.http.HttpClient field;",
                "java.nio.channels.SocketChannel field;"
            })
    void a_socket_is_found(String member) {
        assertViolationFound(
                noClasses().should().dependOnClassesThat(DeterminismRules.sockets()),
                compileClassWith("reports", member));
    }

    private static void assertViolationFound(ArchRule rule, JavaClasses classes) {
        assertThatThrownBy(() -> rule.check(classes))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Offender");
    }

    /** Compiles a class in the given base package with the given member. */
    private JavaClasses compileClassWith(String layer, String member) {
        String source = "package dev.binnacle.%s; class Offender { %s }".formatted(layer, member);
        Path file = write(source);
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", STORE_CLASSES, "-d", folder.toString(), file.toString());
        assertThat(exitCode).as(source).isZero();
        return new ClassFileImporter().importPath(folder);
    }

    private Path write(String source) {
        try {
            return Files.writeString(folder.resolve("Offender.java"), source);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
