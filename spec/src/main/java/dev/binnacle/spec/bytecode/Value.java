package dev.binnacle.spec.bytecode;

import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;

/** The content of a variable, or of a place on the stack. */
public sealed interface Value {
    /**
     * A number or a reference. False and null are 0, the constants of an enum count from 1, the objects that the code
     * creates are positive numbers, and an unknown object is an unknown number.
     */
    record Scalar(Expr expr, Type type) implements Value {}

    /**
     * An array. It belongs to one field or to the method that created it, so two arrays never share elements.
     *
     * @param owner the object whose field it is, if there are several
     * @param lengths the table of lengths when the array was read. With another table the field has another array now
     */
    record Array(Location content, Location length, List<Expr> owner, Table lengths) implements Value {}

    /** The result of comparing two longs, which only the next jump uses. */
    record Comparison(Expr left, Expr right) implements Value {}

    /** An iterator of a list. */
    record Cursor(Expr list, Location position) implements Value {}

    /** The table that the compiler creates for a switch: the number of the case for each ordinal. */
    record Cases(Map<Integer, Integer> byOrdinal) implements Value {}

    /** A lambda, or a reference to a method. */
    record Lambda(Handle target, List<Value> captured) implements Value {}

    /** A stream of the JDK, with a bounded number of elements. */
    record Stream(List<Element> elements) implements Value {
        /** An object that the stream has under a condition. */
        public record Element(Expr isPresent, Expr object) {
            Element onlyIf(Expr condition) {
                return new Element(Exprs.and(isPresent, condition), object);
            }
        }
    }

    /** No value: the result of a void method, or a variable that has different kinds of values on two paths. */
    record Nothing() implements Value {}

    /** The number or reference. */
    default Expr expr() {
        throw new UnknownCodeException(
                this instanceof Nothing
                        ? "a variable that has another array, lambda or iterator on each path"
                        : "this use of a value of the kind " + getClass().getSimpleName());
    }
}
