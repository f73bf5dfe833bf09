package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.tree.MethodNode;

/** The declarations of {@code core.proof}, whose first lines explain them. */
final class Specification {
    private static final Set<String> KINDS = Set.of(
            "packages",
            "single",
            "state",
            "ghost",
            "fixed",
            "define",
            "map",
            "map-part",
            "map-given",
            "grows",
            "always",
            "show",
            "invariant",
            "every-step",
            "input",
            "message",
            "output",
            "before",
            "after",
            "contract",
            "pure",
            "function",
            "loop",
            "start",
            "claim");

    private final Program program;
    private final ProofModel model;
    private final Map<String, List<SExpression>> byKind = new HashMap<>();
    private final Map<String, List<SExpression>> byName = new HashMap<>();
    private final Map<String, Optional<String>> classNames = new ConcurrentHashMap<>();

    Specification(String text, ProofModel model, Program program) {
        this.model = model;
        this.program = program;
        for (SExpression declaration : SExpression.readAll(text)) {
            String kind = declaration.head();
            if (!KINDS.contains(kind)) {
                throw declaration.error("unknown declaration " + kind);
            }
            byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(declaration);
            boolean isList = Set.of("state", "ghost", "fixed", "grows", "pure", "function")
                    .contains(kind);
            for (SExpression name :
                    isList ? declaration.rest() : declaration.rest().subList(0, 1)) {
                String word = name instanceof SExpression.Items ? name.head() : name.word();
                byName.computeIfAbsent(kind + " " + word, any -> new ArrayList<>())
                        .add(declaration);
            }
        }
    }

    Program program() {
        return program;
    }

    ProofModel model() {
        return model;
    }

    List<SExpression> all(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** Everything after the first word of these declarations. */
    List<SExpression> partsOf(String kind) {
        return all(kind).stream().flatMap(each -> each.rest().stream()).toList();
    }

    List<SExpression> all(String kind, String name) {
        return byName.getOrDefault(kind + " " + name, List.of());
    }

    Optional<SExpression> find(String kind, String name) {
        return all(kind, name).stream().findFirst();
    }

    boolean has(String kind, String name) {
        return !all(kind, name).isEmpty();
    }

    /** The content of all clauses of a declaration that start with a word. */
    static List<SExpression> clause(SExpression declaration, String word) {
        return declaration.rest().stream()
                .filter(part -> part.startsWith(word))
                .flatMap(part -> part.rest().stream())
                .toList();
    }

    static List<SExpression> from(SExpression list, int position) {
        return list.items().subList(position, list.items().size());
    }

    /** The full name of a class. */
    String classNamed(String simpleName) {
        return classNames
                .computeIfAbsent(
                        simpleName,
                        any -> partsOf("packages").stream()
                                .map(prefix -> prefix.word() + simpleName)
                                .filter(this::exists)
                                .findFirst())
                .orElseThrow(
                        () -> new UnknownCodeException("the proof names " + simpleName + ", which does not exist"));
    }

    private boolean exists(String className) {
        try {
            return program.load(className).name.equals(className);
        } catch (UnknownCodeException e) {
            return false;
        }
    }

    /** The method for a name such as {@code RaftLog.append}. */
    Method methodNamed(String name) {
        String owner = classNamed(name.substring(0, name.indexOf('.')));
        List<MethodNode> found = program.load(owner).methods.stream()
                .filter(method -> name.endsWith("." + method.name))
                .toList();
        if (found.size() != 1) {
            throw new UnknownCodeException("the proof names " + name + ", which is " + found.size() + " methods");
        }
        return Objects.requireNonNull(program.method(owner, found.get(0).name, found.get(0).desc));
    }
}
