package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.ONE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.minus;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;
import static dev.binnacle.spec.smt.Exprs.plus;
import static dev.binnacle.spec.smt.Exprs.quotient;
import static dev.binnacle.spec.smt.Exprs.times;
import static dev.binnacle.spec.smt.Exprs.within;

import dev.binnacle.spec.smt.Expr;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Operations on two ints or two longs. Numbers are computed as the JVM does. A sum of unknown longs is taken not to
 * overflow, since they count terms, entries or bytes. What is not linear, or has a large constant, gives any value.
 */
enum Arithmetic {
    ADD(Opcodes.IADD),
    SUBTRACT(Opcodes.ISUB),
    MULTIPLY(Opcodes.IMUL),
    DIVIDE(Opcodes.IDIV),
    REMAINDER(Opcodes.IREM),
    SHIFT_LEFT(Opcodes.ISHL),
    SHIFT_RIGHT_UNSIGNED(Opcodes.IUSHR),
    AND(Opcodes.IAND),
    OR(Opcodes.IOR),
    XOR(Opcodes.IXOR);

    private static final long SMALL_CONSTANT_MAX = 1 << 20;

    private final int opcodeForInts;

    Arithmetic(int opcodeForInts) {
        this.opcodeForInts = opcodeForInts;
    }

    /** The opcode for longs follows that for ints. */
    static Optional<Arithmetic> of(int opcode) {
        return Arrays.stream(values())
                .filter(each -> opcode == each.opcodeForInts || opcode == each.opcodeForInts + 1)
                .findFirst();
    }

    boolean canOverflow() {
        return this == ADD || this == SUBTRACT || this == MULTIPLY;
    }

    Expr apply(Expr left, Expr right, Type type, Heap heap) {
        boolean dividesByZero = (this == DIVIDE || this == REMAINDER) && right.equals(ZERO);
        if (left.isNumber() && right.isNumber() && !dividesByZero) {
            long result = compute(left.value(), right.value(), type.getSize() * Integer.SIZE);
            return number(type.getSize() == 2 ? result : (int) result);
        }
        Expr any = heap.unknown("arithmetic", type).expr();
        if (isLarge(left) || isLarge(right) || dividesByZero) {
            return any;
        }
        return switch (this) {
            case ADD -> plus(left, right);
            case SUBTRACT -> minus(left, right);
            case MULTIPLY -> {
                if (left.isNumber()) {
                    yield times(right, left.value());
                }
                yield right.isNumber() ? times(left, right.value()) : any;
            }
            case DIVIDE ->
                right.isNumber() && right.value() > 0
                        ? choose(atMost(ZERO, left), quotient(left, right.value()), any)
                        : any;
            // This suffices for the positions in a ring buffer.
            case REMAINDER ->
                choose(
                        within(ZERO, left, right),
                        left,
                        choose(within(right, left, times(right, 2)), minus(left, right), any));
            case AND, OR, XOR -> choose(and(isBit(left), isBit(right)), choose(ofBits(left, right), ONE, ZERO), any);
            case SHIFT_LEFT, SHIFT_RIGHT_UNSIGNED -> any;
        };
    }

    private static Expr isBit(Expr value) {
        return or(equal(value, ZERO), equal(value, ONE));
    }

    private Expr ofBits(Expr left, Expr right) {
        List<Expr> areSet = List.of(equal(left, ONE), equal(right, ONE));
        return switch (this) {
            case AND -> and(areSet);
            case OR -> or(areSet);
            default -> not(equal(left, right));
        };
    }

    private static boolean isLarge(Expr operand) {
        return operand.isNumber() && (operand.value() > SMALL_CONSTANT_MAX || operand.value() < -SMALL_CONSTANT_MAX);
    }

    private long compute(long left, long right, int bitCount) {
        return switch (this) {
            case ADD -> left + right;
            case SUBTRACT -> left - right;
            case MULTIPLY -> left * right;
            case DIVIDE -> left / right;
            case REMAINDER -> left % right;
            case SHIFT_LEFT -> left << (right & (bitCount - 1));
            case SHIFT_RIGHT_UNSIGNED -> bitCount == Long.SIZE ? left >>> right : (int) left >>> right;
            case AND -> left & right;
            case OR -> left | right;
            case XOR -> left ^ right;
        };
    }
}
