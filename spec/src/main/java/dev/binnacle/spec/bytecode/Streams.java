package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.count;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.bytecode.Value.Stream.Element;
import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Streams of a few Longs, with which a membership computes its lists of ids. */
final class Streams {
    private final Executor executor;
    private final Library library;

    Streams(Executor executor, Library library) {
        this.executor = executor;
        this.library = library;
    }

    /** The list has at most {@code sizeMax} elements. */
    Value of(Expr list, int sizeMax) {
        return streamOf(
                sizeMax, i -> new Element(less(number(i), library.sizeOf(list)), library.elementOf(list, number(i))));
    }

    private static Value streamOf(int size, IntFunction<Element> elements) {
        return new Value.Stream(IntStream.range(0, size).mapToObj(elements).toList());
    }

    Value call(MethodInsnNode call, List<Value> arguments, State state, Frame frame) {
        String form = call.name + "/" + arguments.size();
        if (form.equals("of/1")) {
            return streamOf(1, i -> new Element(TRUE, arguments.get(0).expr()));
        }
        List<Element> all = elementsOf(arguments.get(0), frame);
        return switch (form) {
            case "concat/2" -> {
                List<Element> both = new ArrayList<>(all);
                both.addAll(elementsOf(arguments.get(1), frame));
                yield new Value.Stream(both);
            }
            case "filter/2" ->
                streamOf(all.size(), i -> all.get(i).onlyIf(test(arguments.get(1), all.get(i), state, frame)));
            case "distinct/1" -> streamOf(all.size(), i -> all.get(i).onlyIf(not(isRepeated(all, i))));
            case "sorted/2" -> sorted(all, arguments.get(1), frame);
            case "toList/1" -> {
                List<Expr> positions = IntStream.range(0, all.size())
                        .mapToObj(i -> sizeOf(all.subList(0, i)))
                        .toList();
                yield library.createList(state, sizeOf(all), index -> elementAt(index, all, positions));
            }
            default -> throw Library.unknown("Stream." + form, frame);
        };
    }

    private static List<Element> elementsOf(Value value, Frame frame) {
        if (value instanceof Value.Stream stream) {
            return stream.elements();
        }
        throw Library.unknown("a method of an unknown stream", frame);
    }

    private static Expr sizeOf(List<Element> all) {
        return count(all.stream().map(Element::isPresent).toList());
    }

    private static Expr elementAt(Expr index, List<Element> all, List<Expr> positions) {
        Expr result = ZERO;
        for (int i = 0; i < all.size(); i++) {
            Element element = all.get(i);
            result = choose(and(element.isPresent(), equal(positions.get(i), index)), element.object(), result);
        }
        return result;
    }

    private Expr test(Value predicate, Element element, State state, Frame frame) {
        if (!(predicate instanceof Value.Lambda lambda) || lambda.target().getTag() != Opcodes.H_INVOKESTATIC) {
            throw Library.unknown("Stream.filter with something else than a static lambda", frame);
        }
        // The JDK calls the lambda only when the stream ends. An object may have changed by then.
        if (!lambda.captured().stream()
                        .allMatch(each -> each instanceof Value.Scalar scalar
                                && scalar.type().getSort() < Type.ARRAY)
                || !lambda.target().getDesc().endsWith("Ljava/lang/Long;)Z")) {
            throw Library.unknown("Stream.filter with a lambda that uses something else than numbers", frame);
        }
        Handle target = lambda.target();
        Method method = executor.program().method(target.getOwner(), target.getName(), target.getDesc());
        if (method == null) {
            throw Library.unknown(target.getName(), frame);
        }
        Purity.check(executor.program(), method);
        List<Value> arguments = new ArrayList<>(lambda.captured());
        arguments.add(new Value.Scalar(element.object(), Heap.OBJECT));
        State branch = state.where(element.isPresent());
        Value result = executor.annotations().call(executor, method, arguments, branch, frame);
        return not(equal(result.expr(), ZERO));
    }

    private Expr isRepeated(List<Element> all, int position) {
        return or(all.subList(0, position).stream()
                .map(earlier -> and(earlier.isPresent(), equal(valueOf(earlier), valueOf(all.get(position)))))
                .toList());
    }

    private Value sorted(List<Element> all, Value comparator, Frame frame) {
        if (!(comparator instanceof Value.Lambda lambda)
                || !(lambda.target().getOwner() + "." + lambda.target().getName())
                        .equals("java/lang/Long.compareUnsigned")) {
            throw Library.unknown("Stream.sorted with another order than Long.compareUnsigned", frame);
        }
        List<Expr> positions = IntStream.range(0, all.size())
                .mapToObj(i -> count(IntStream.range(0, all.size())
                        .mapToObj(other -> isSortedBefore(all, other, i))
                        .toList()))
                .toList();
        return streamOf(
                all.size(), i -> new Element(less(number(i), sizeOf(all)), elementAt(number(i), all, positions)));
    }

    /** Equal elements keep their order. */
    private Expr isSortedBefore(List<Element> all, int one, int other) {
        Expr left = valueOf(all.get(one));
        Expr right = valueOf(all.get(other));
        return and(
                all.get(one).isPresent(), one < other ? not(isLessUnsigned(right, left)) : isLessUnsigned(left, right));
    }

    private static Expr isLessUnsigned(Expr left, Expr right) {
        return choose(equal(less(left, ZERO), less(right, ZERO)), less(left, right), less(right, ZERO));
    }

    private Expr valueOf(Element element) {
        return library.unbox(element.object());
    }
}
