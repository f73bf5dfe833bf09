package dev.binnacle.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.history.History;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The comparison with an exhaustive search detects a plausible bug in every reduction of the search. */
@Tag("slow")
class SearchMutantsTest {
    /** Random histories that are the first to detect some mutant. They go first, which saves most of the time. */
    private static final int[] RARE_SEEDS = {513, 651, 1316, 1562, 2287, 3028, 6803, 7399};

    private static final int[] SEEDS = IntStream.concat(IntStream.of(RARE_SEEDS), IntStream.range(0, 10_000))
            .toArray();

    private static final List<History> HISTORIES = new ArrayList<>();
    private static final boolean[] IS_LINEARIZABLE = new boolean[SEEDS.length];

    @BeforeAll
    static void searchExhaustively() {
        for (int index = 0; index < SEEDS.length; index++) {
            History history = SearchProperties.randomHistory(SEEDS[index]);
            HISTORIES.add(history);
            IS_LINEARIZABLE[index] = SearchProperties.exhaustiveVerdict(history) == Verdict.LINEARIZABLE;
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "search-mutants.txt", delimiter = '§')
    void a_broken_reduction_is_caught(String type, String original, String mutated) throws Exception {
        Path source = Path.of("src/main/java/dev/binnacle/checker", type.trim() + ".java");
        String text = Files.readString(source);
        assertThat(text).as("code to mutate in " + source).contains(original.trim());

        Map<String, byte[]> classes = compile(source, text.replace(original.trim(), mutated.trim()));

        assertThat(firstDisagreement(classes))
                .as("first wrong verdict with " + mutated)
                .isNotNegative();
    }

    @Test
    void without_a_mutation_there_is_no_disagreement() throws Exception {
        assertThat(firstDisagreement(Map.of())).isNegative();
    }

    private static int firstDisagreement(Map<String, byte[]> mutated) throws Exception {
        ClassLoader loader = new MutantLoader(mutated);
        Method search = loader.loadClass(DisagreementSearch.class.getName())
                .getDeclaredMethod("firstDisagreement", List.class, boolean[].class);
        search.setAccessible(true);
        return (int) search.invoke(null, HISTORIES, IS_LINEARIZABLE);
    }

    private static Map<String, byte[]> compile(Path source, String text) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Map<String, byte[]> classes = new HashMap<>();
        JavaFileObject unit =
                new SimpleJavaFileObject(URI.create("string:///" + source.getFileName()), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }
                };
        try (StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null)) {
            boolean compiles = compiler.getTask(
                            null,
                            new InMemory(standard, classes),
                            null,
                            List.of("-proc:none", "-nowarn"),
                            null,
                            List.of(unit))
                    .call();
            assertThat(compiles).as("the mutant compiles").isTrue();
        }
        return classes;
    }

    /** Keeps the compiled classes in memory. */
    private static final class InMemory extends ForwardingJavaFileManager<StandardJavaFileManager> {
        private final Map<String, byte[]> classes;

        InMemory(StandardJavaFileManager standard, Map<String, byte[]> classes) {
            super(standard);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                JavaFileManager.Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("mem:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            classes.put(name, toByteArray());
                        }
                    };
                }
            };
        }
    }

    /**
     * Loads the checker's classes again, the mutated ones from memory. Histories, models and the exhaustive search are
     * shared by all mutants, so that they are compiled to machine code only once.
     */
    private static final class MutantLoader extends ClassLoader {
        private static final String RELOADED = "dev.binnacle.checker.";
        private static final List<String> SHARED = List.of(RELOADED + "model.", RELOADED + "WitnessVerifier");

        private final Map<String, byte[]> mutated;

        MutantLoader(Map<String, byte[]> mutated) {
            super(SearchMutantsTest.class.getClassLoader());
            this.mutated = mutated;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded != null || !isReloaded(name)) {
                    return loaded != null ? loaded : super.loadClass(name, resolve);
                }
                byte[] bytes = mutated.containsKey(name) ? mutated.get(name) : original(name);
                return defineClass(name, bytes, 0, bytes.length);
            }
        }

        private static boolean isReloaded(String name) {
            return name.startsWith(RELOADED) && SHARED.stream().noneMatch(name::startsWith);
        }

        private byte[] original(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
