package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.log.PersistQueue;
import dev.binnacle.raft.log.RaftLog;
import dev.binnacle.raft.quorum.Quorum;
import dev.binnacle.raft.quorum.VoteCount;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Type;

/** The executor agrees with the JVM. It executes each sample once with unknown values, which then get numbers. */
class ExecutorTest {
    private static final Program PROGRAM = new Program("dev/binnacle/", Program::fromClassPath);

    /** They use the classes of the core, so that its instructions and its calls of the JDK are compared. */
    static final class Samples {
        private Samples() {}

        static long majority(long a, long b, long c) {
            return Quorum.reachedByMajority(new long[] {a, b, c, 2}, a < b ? 3 : 4);
        }

        static long votes(long a, long b, long c) {
            var count = new VoteCount(List.of(1L, 2L, 3L));
            count.add(a, true);
            count.add(b, a < c);
            return switch (count.add(c, a <= b)) {
                case PENDING -> 1;
                case WON -> 2;
                case LOST -> 3;
            };
        }

        static long queue(long a, long b, long c) {
            var queue = new PersistQueue();
            queue.add(a);
            queue.add(b);
            queue.truncateTo(c);
            return queue.complete(a < b ? 1 : 2) * 10 + queue.durableId();
        }

        static long log(long a, long b, long c) {
            var log = new RaftLog(a, 1, List.of(), 0);
            for (int i = 1; i <= 3; i++) {
                log.append(new Entry(a + i, i, EntryKind.NOOP, new byte[i]));
            }
            if (b > a && b <= a + 3) {
                log.truncateFrom(b);
            }
            long sum = log.termAt(c) + log.highestWithTermAtMost(c, 1) * 10 + (log.isUpToDate(b, c) ? 100 : 0);
            return sum + log.entriesBetween(a + 1, log.lastIndex()).size() * 1000L;
        }

        static long arrays(long a, long b, long c) {
            long[] copy = Arrays.copyOf(Arrays.copyOfRange(new long[] {a, b, c}, a < c ? 1 : 0, 3), 4);
            Arrays.fill(copy, 0, b < c ? 1 : 0, 7);
            return copy[0] + copy[1] * 10 + copy[2] * 100 + copy[3]++ + Math.max(a, b) - Math.min(b, c);
        }

        static long members(long a, long b, long c) {
            var membership = new Membership(List.of(a - 2, b - 2), List.of(9L));
            var kind = c < 2 ? Kind.REMOVE : Kind.ADD_VOTER;
            long sum = 0;
            for (long voter : membership
                    .with(new ConfigurationChange(kind, c - 1, new byte[0]))
                    .voters()) {
                sum = sum * 10 + voter + 3;
            }
            return sum;
        }

        sealed interface Sign {}

        record Plus(long value) implements Sign {}

        record Minus(long value) implements Sign {}

        record Zero() implements Sign {}

        enum Other {
            ONE,
            TWO
        }

        private static Sign signOf(long value) {
            return value > 0 ? new Plus(value) : value < 0 ? new Minus(0 - value) : new Zero();
        }

        static long guards(long a, long b, long c) {
            return a
                    + switch (signOf(a - b)) {
                        case Plus plus when plus.value() > c -> 10;
                        case Minus _, Zero _ when c > 3 -> 20;
                        case Plus plus when plus.value() == c -> 30;
                        case Minus minus -> 40 * minus.value();
                        case Plus _, Zero _ -> 50;
                    };
        }

        static long nulls(long a, long b, long c) {
            return switch (c == 0 ? null : signOf(a - b)) {
                case Zero _ when c > 2 -> 1;
                case null -> 2;
                case Plus plus -> 3 + plus.value();
                default -> 0;
            };
        }

        static long switchInLoop(long a, long b, long c) {
            long sum = 0;
            for (Sign sign : List.of(signOf(a - b), signOf(b - c), signOf(c - 2))) {
                switch (sign) {
                    case Plus plus
                    when plus.value() > 2 -> {
                        return sum + 100;
                    }
                    case Zero _ -> {
                        continue;
                    }
                    case Plus _, Minus _ -> sum++;
                }
                sum *= 3;
            }
            return sum;
        }

        static long ends(long a, long b, long c) {
            List<Long> part = List.of(a, b, c).subList(a < b ? 0 : 1, b < c ? 2 : 3);
            return part.getFirst() * 10 + part.getLast();
        }

        static long enumPatterns(long a, long b, long c) {
            return switch (a < b ? Other.ONE : Other.TWO) {
                case Other _ when c > 0 -> 1;
                default -> 2;
            };
        }

        static long constantLabel(long a, long b, long c) {
            return switch (a < b + c ? "one" : "two") {
                case "one" -> 1;
                case String _ -> 2;
            };
        }

        static long parse(long a, long b, long c) {
            return Long.parseLong("1") + a + b + c;
        }
    }

    private static Expr execute(String sample, List<Value> arguments) {
        Executor executor = new Executor(PROGRAM, Set.of(), new NoAnnotations(), 4);
        for (int i = 0; i < 3; i++) {
            arguments.add(executor.heap().unknown("argument", Type.LONG_TYPE));
        }
        State state = new State(executor.heap());
        return executor.execute(new Frame(methodOf(sample), arguments, state, null), state)
                .expr();
    }

    private static Method methodOf(String sample) {
        return Objects.requireNonNull(PROGRAM.method(Type.getInternalName(Samples.class), sample, "(JJJ)J"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "majority",
                "votes",
                "queue",
                "log",
                "arrays",
                "members",
                "guards",
                "nulls",
                "switchInLoop",
                "ends"
            })
    void the_result_is_that_of_the_jvm(String sample) throws ReflectiveOperationException {
        List<Value> arguments = new ArrayList<>();
        Expr result = execute(sample, arguments);
        var method = Samples.class.getDeclaredMethod(sample, long.class, long.class, long.class);
        var random = new SplittableRandom(Seeds.of(1));

        for (int round = 0; round < 200; round++) {
            long[] values = random.longs(3, 0, 6).toArray();
            Expr computed = result;
            for (int i = 0; i < values.length; i++) {
                computed = Exprs.replace(computed, arguments.get(i).expr(), number(values[i]));
            }
            assertThat(computed.value())
                    .as("for %s", Arrays.toString(values))
                    .isEqualTo(method.invoke(null, values[0], values[1], values[2]));
        }
    }

    @Test
    void a_method_of_the_jdk_that_it_does_not_know_is_an_error() {
        assertThatThrownBy(() -> execute("parse", new ArrayList<>()))
                .hasMessageStartingWith("the call of Long.parseLong in Samples.parse(ExecutorTest.java:");
    }

    @Test
    void a_failed_guard_is_no_loop() {
        assertThat(methodOf("guards").loopCount()).isZero();
        assertThat(methodOf("switchInLoop").loopCount()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"guards", "nulls", "switchInLoop"})
    void a_method_with_a_switch_over_sealed_types_can_be_left_out(String sample) {
        assertThatCode(() -> Purity.check(PROGRAM, methodOf(sample))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "enumPatterns, the dynamic call SwitchBootstraps.enumSwitch",
        "constantLabel, a switch with patterns whose label is no class"
    })
    void any_other_switch_with_patterns_is_neither_executed_nor_left_out(String sample, String message) {
        assertThatThrownBy(() -> execute(sample, new ArrayList<>()))
                .isInstanceOf(UnknownCodeException.class)
                .hasMessageStartingWith(message + " in Samples." + sample);
        assertThatThrownBy(() -> Purity.check(PROGRAM, methodOf(sample)))
                .isInstanceOf(UnknownCodeException.class)
                .hasMessageStartingWith(message + " in Samples." + sample);
    }

    @Test
    void a_method_that_writes_a_field_cannot_be_left_out() {
        Method add = Objects.requireNonNull(PROGRAM.method("dev/binnacle/raft/log/PersistQueue", "truncateTo", "(J)V"));

        assertThatThrownBy(() -> Purity.check(PROGRAM, add)).hasMessageContaining("writes to memory");
    }
}
