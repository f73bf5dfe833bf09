package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import dev.binnacle.spec.smt.Solver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.Type;

/**
 * The executor runs each generated program once, with unknown arguments. Its formulas must then allow what the JVM
 * computes for given arguments. They may allow more, which can only make a proof fail.
 */
@Tag("full")
class GeneratedProgramsTest {
    private static final int RUN_COUNT = 6;

    private final ProgramGenerator generator;
    private final Path directory;
    private final Program program = new Program("generated/", this::classFile);

    GeneratedProgramsTest(@TempDir Path directory) throws IOException {
        this.generator = new ProgramGenerator();
        this.directory = directory;
    }

    @Test
    void the_executor_agrees_with_the_jvm() throws IOException, ReflectiveOperationException {
        comparePrograms(60);
    }

    @Tag("exhaustive")
    @Test
    void the_executor_agrees_with_the_jvm_on_many_programs() throws IOException, ReflectiveOperationException {
        comparePrograms(1000);
    }

    @Test
    void what_the_executor_does_not_model_is_unknown_code() throws IOException {
        List<String> bodies = generator.linesOf("unknown");
        compile(bodies);

        assertThat(bodies)
                .isNotEmpty()
                .allSatisfy(body -> assertThatThrownBy(() -> execute(bodies.indexOf(body)))
                        .isInstanceOf(UnknownCodeException.class)
                        .hasMessageContaining(body.substring(body.indexOf("// ") + 3)));
    }

    private void comparePrograms(int count) throws IOException, ReflectiveOperationException {
        List<String> bodies =
                Seeds.stream(0, count).mapToObj(generator::statements).toList();
        compile(bodies);
        int exactCount = 0;
        try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            for (int number = 0; number < count; number++) {
                try (var solver = new Solver(text -> {})) {
                    exactCount += compare(number, bodies.get(number), loader.loadClass("generated.Programs"), solver);
                }
            }
        }
        assertThat(exactCount)
                .as("runs for which the executor allows only the JVM's result")
                .isGreaterThan(count * RUN_COUNT * 2 / 3);
    }

    /** Returns the number of runs for which the executor allows no other result. */
    private int compare(int number, String body, Class<?> programs, Solver solver) throws ReflectiveOperationException {
        long seed = Seeds.of(number);
        Execution execution;
        try {
            execution = execute(number);
        } catch (UnknownCodeException e) {
            // In a.slots[0] = new Circle(1).value, the executor takes the new slots for a replacement of the old.
            // A refusal can only make a proof fail, so it counts like a result that is not exact.
            assertThat(e).as("seed %d:%n%s", seed, body).hasMessageContaining("an array that has been replaced");

            return 0;
        }
        var method = programs.getMethod("run" + number, long.class, long.class, long.class);
        var random = new SplittableRandom(seed);
        int exactCount = 0;
        for (int run = 0; run < RUN_COUNT; run++) {
            long[] values = random.longs(3, -2, 5).toArray();
            long expected;
            try {
                expected = (long) method.invoke(null, values[0], values[1], values[2]);
            } catch (InvocationTargetException e) {
                Expr throwsNothing = execution.goals();
                assertThat(solver.excludes(execution.given(values, not(throwsNothing))))
                        .as(
                                "seed %d: no goal fails for %s, but the JVM throws in%n%s",
                                seed, Arrays.toString(values), body)
                        .isFalse();
                continue;
            }
            Expr isRight = equal(execution.result(), number(expected));
            assertThat(solver.excludes(execution.with(values, isRight)))
                    .as(
                            "seed %d: the executor excludes the result %d for %s of%n%s",
                            seed, expected, Arrays.toString(values), body)
                    .isFalse();
            exactCount += solver.excludes(execution.with(values, not(isRight))) ? 1 : 0;
        }
        return exactCount;
    }

    private record Execution(List<Value> arguments, Expr conditions, Expr goals, Expr result) {
        Expr with(long[] values, Expr claim) {
            return given(values, and(conditions, claim));
        }

        Expr given(long[] values, Expr claim) {
            Expr formula = claim;
            for (int i = 0; i < values.length; i++) {
                formula = Exprs.replace(formula, arguments.get(i).expr(), number(values[i]));
            }
            return formula;
        }
    }

    private Execution execute(int position) {
        var executor = new Executor(program, Set.of(), new NoAnnotations(), 3);
        List<Value> arguments = Stream.generate(() -> executor.heap().unknown("argument", Type.LONG_TYPE))
                .limit(3)
                .toList();
        State state = new State(executor.heap());
        Method method = Objects.requireNonNull(program.method("generated/Programs", "run" + position, "(JJJ)J"));
        Expr result = executor.execute(new Frame(method, arguments, state, null), state)
                .expr();
        return new Execution(
                arguments,
                and(executor.conditions().all().stream()
                        .map(Conditions.Condition::onPath)
                        .toList()),
                and(executor.conditions().all().stream()
                        .filter(each -> each.kind() == Conditions.Kind.GOAL)
                        .map(Conditions.Condition::onPath)
                        .toList()),
                result);
    }

    private void compile(List<String> bodies) throws IOException {
        Path source = Files.writeString(directory.resolve("Programs.java"), generator.classWith(bodies));
        String[] arguments = {
            "-g",
            "-proc:none",
            "--release",
            "25",
            "-cp",
            directory.toString(),
            "-d",
            directory.toString(),
            source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private byte[] classFile(String name) {
        try {
            return Files.readAllBytes(directory.resolve(name + ".class"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
