package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.Purity;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.SExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldNode;

/**
 * The declarations that name a place in the code. After a refactoring, one of them may no longer fit. Goals then fail
 * although the code is right, so the proof names that declaration and reports no violation.
 */
final class Hooks {
    private static final List<String> OF_CALLS = List.of("before", "after");
    private static final List<String> OF_LOOPS = List.of("loop", "during");

    private final Specification specification;
    private final Set<SExpression> used = ConcurrentHashMap.newKeySet();

    Hooks(Specification specification) {
        this.specification = specification;
    }

    /** Passes on the statements of each hook that fits a call, and the variables that they may name. */
    void forEach(String kind, Frame call, BiConsumer<List<SExpression>, Map<String, Value>> action) {
        for (SExpression hook : specification.all(kind, call.method().name())) {
            Optional<String> caller = callerOf(hook);
            (caller.isEmpty() ? Optional.of(call.arguments()) : call.variablesUpTo(caller.get())).ifPresent(names -> {
                used.add(hook);
                action.accept(Specification.from(hook, caller.isEmpty() ? 2 : 4), names);
            });
        }
    }

    /** {@code (before METHOD in CALLER statement...)} applies while CALLER is anywhere on the stack. */
    private static Optional<String> callerOf(SExpression hook) {
        return hook.rest().get(1) instanceof SExpression.Word
                ? Optional.of(hook.rest().get(2).word())
                : Optional.empty();
    }

    /** A loop without a declaration has the invariant "true". */
    SExpression ofLoop(String kind, Method method, int number) {
        return specification.all(kind, method.name()).stream()
                .filter(each -> numberOf(each) == number)
                .findFirst()
                .orElseGet(() -> SExpression.readAll("(loop)").get(0));
    }

    private static int numberOf(SExpression loop) {
        return Integer.parseInt(loop.rest().get(1).word());
    }

    /** The hooks that no execution has reached so far. */
    List<String> unused() {
        return declarations(OF_CALLS)
                .filter(hook -> !used.contains(hook))
                .map(hook -> specification.outdated(hook, "no step makes this call"))
                .toList();
    }

    /** The declarations whose method, call or loop does not exist. This executes nothing. */
    List<String> misplaced() {
        List<String> failures = new ArrayList<>();
        declarations(List.of("before", "after", "loop", "during", "contract", "call", "pure", "function"))
                .forEach(each -> {
                    try {
                        checkPlace(each);
                    } catch (UnknownCodeException e) {
                        failures.add(specification.outdated(each, String.valueOf(e.getMessage())));
                    }
                });
        specification.partsOf("classes").forEach(name -> {
            try {
                checkClosed(specification.classNamed(name.word()));
            } catch (UnknownCodeException e) {
                failures.add(specification.outdated(name, String.valueOf(e.getMessage())));
            }
        });
        return failures;
    }

    /** Only the proved calls may change an object of this class, or they could not rely on the invariant. */
    private void checkClosed(String className) {
        Program program = specification.program();
        for (FieldNode field : program.load(className).fields) {
            if ((field.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL)) == 0) {
                throw new UnknownCodeException("other classes can change the field " + field.name);
            }
        }
        for (Method method : program.methodsOf(className)) {
            boolean isProved = specification.has("call", method.name()) || specification.has("start", method.name());
            if (!isProved && !method.isPrivate()) {
                Purity.check(program, method);
            }
        }
    }

    private Stream<SExpression> declarations(List<String> kinds) {
        return kinds.stream().flatMap(kind -> specification.all(kind).stream());
    }

    private void checkPlace(SExpression declaration) {
        String name = declaration.rest().get(0).word();
        if (OF_LOOPS.contains(declaration.head())) {
            checkLoops(name);
        } else if (OF_CALLS.contains(declaration.head())) {
            Method method = specification.methodNamed(name);
            Optional<String> caller = callerOf(declaration);
            if (caller.isPresent()
                    && !specification.program().mayCall(specification.methodNamed(caller.get()), method)) {
                throw new UnknownCodeException(caller.get() + " does not call " + name);
            }
        } else {
            declaration.rest().stream()
                    .takeWhile(SExpression.Word.class::isInstance)
                    .forEach(word -> specification.methodNamed(word.word()));
        }
    }

    /** If one loop of a method is declared, all are. Otherwise a loop could move up and get another's invariant. */
    private void checkLoops(String name) {
        int loopCount = specification.methodsNamed(name).stream()
                .mapToInt(Method::loopCount)
                .sum();
        List<Integer> declared = OF_LOOPS.stream()
                .flatMap(kind -> specification.all(kind, name).stream())
                .map(Hooks::numberOf)
                .distinct()
                .sorted()
                .toList();
        if (!declared.equals(IntStream.rangeClosed(1, loopCount).boxed().toList())) {
            throw new UnknownCodeException(
                    "the proof declares the loops " + declared + " of " + name + ", which has " + loopCount);
        }
    }
}
