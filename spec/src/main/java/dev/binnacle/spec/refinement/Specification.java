package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The declarations that tie some code to its model. The first lines of {@code core.proof} explain them. */
final class Specification {
    /** Each of these declares several names. */
    private static final Set<String> LISTS =
            words("state ghost surroundings fixed grows emitted pure function no-overflow classes actions");

    /** Only these may change what the proof knows of the core's surroundings. */
    private static final Set<String> AT_THE_BOUNDARY = words("every-step input delivered message output start");

    private static final Set<String> OTHER_KINDS =
            words("packages single define map map-part map-given always show prefer "
                    + "invariant before after contract loop claim relay boundary lemmas lemma during observe "
                    + "assumed-check call every-call");

    private final Program program;
    private final ProofModel model;
    private final ProvedCode code;
    private final Map<String, List<SExpression>> byKind = new HashMap<>();
    private final Map<String, Map<String, List<SExpression>>> byName = new HashMap<>();
    private final Map<String, Optional<String>> classNames = new ConcurrentHashMap<>();
    private final IdentityHashMap<SExpression, String> places = new IdentityHashMap<>();

    /** {@code texts} has the text of each file by its name. */
    Specification(ProvedCode code, UnaryOperator<String> texts, Function<String, byte[]> classFiles) {
        this.code = code;
        this.model = ProofModel.load(code.model());
        this.program = new Program(code.packagePrefix(), classFiles);
        for (String file : code.files()) {
            try {
                SExpression.readAll(texts.apply(file)).forEach(declaration -> add(declaration, file));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file + ", " + e.getMessage(), e);
            }
        }
        OTHER_KINDS.stream()
                .flatMap(kind -> all(kind).stream())
                .flatMap(Specification::withParts)
                .filter(each -> each.startsWith("set"))
                .forEach(set -> {
                    if (has("surroundings", nameOf(set.rest().get(0)))) {
                        throw set.error(
                                "only inputs and outputs change " + set.rest().get(0));
                    }
                });
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" ", -1));
    }

    private void add(SExpression declaration, String file) {
        String kind = declaration.head();
        if (!LISTS.contains(kind) && !AT_THE_BOUNDARY.contains(kind) && !OTHER_KINDS.contains(kind)) {
            throw declaration.error("unknown declaration " + kind);
        }
        byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(declaration);
        for (SExpression name :
                LISTS.contains(kind) ? declaration.rest() : declaration.rest().subList(0, 1)) {
            byName.computeIfAbsent(kind, any -> new HashMap<>())
                    .computeIfAbsent(nameOf(name), any -> new ArrayList<>())
                    .add(declaration);
        }
        String title = "(" + kind + " " + nameOf(declaration.rest().get(0)) + " ...) in " + file;
        if (kind.equals("define")
                && all(kind, nameOf(declaration.rest().get(0))).size() > 1) {
            throw declaration.error(title + " is the second definition of its name");
        }
        if (kind.equals("call") && !clause(declaration, "requires").isEmpty()) {
            throw declaration.error(title + " has no caller that could prove what it requires; use assume");
        }
        withParts(declaration).forEach(part -> places.put(part, title));
    }

    static String nameOf(SExpression name) {
        return name instanceof SExpression.Items ? name.head() : name.word();
    }

    private static Stream<SExpression> withParts(SExpression expression) {
        return expression instanceof SExpression.Items
                ? Stream.concat(
                        Stream.of(expression), expression.items().stream().flatMap(Specification::withParts))
                : Stream.of(expression);
    }

    /** The message for a part of a declaration that does not fit the code. */
    String outdated(SExpression part, String reason) {
        return reason + "; if the code is right, change " + placeOf(part);
    }

    String placeOf(SExpression part) {
        return places.get(part) + ", line " + part.line();
    }

    /** A variable of Java never hides a name of the proof, so that renaming it cannot change what a formula means. */
    Map<String, Value> visible(Map<String, Value> variables) {
        Map<String, Value> visible = new HashMap<>(variables);
        visible.keySet().removeIf(this::declares);
        return visible;
    }

    boolean declares(String name) {
        return isVariable(name) || has("define", name) || has("fixed", name) || has("emitted", name);
    }

    boolean isVariable(String name) {
        return has("state", name) || has("ghost", name) || has("surroundings", name);
    }

    /** Whether a clause of a declaration has this word. */
    static boolean lists(SExpression declaration, String clause, String word) {
        return clause(declaration, clause).stream().anyMatch(each -> each.word().equals(word));
    }

    Program program() {
        return program;
    }

    ProofModel model() {
        return model;
    }

    /** The name of an action in reports. Several models have an action with the same name. */
    String actionNamed(String action) {
        return code == ProvedCode.CORE ? action : code.model() + "/" + action;
    }

    List<SExpression> all(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** The declaration of a kind that occurs at most once; an empty one if it is missing. */
    SExpression only(String kind) {
        return all(kind).isEmpty()
                ? SExpression.readAll("(" + kind + ")").getFirst()
                : all(kind).getFirst();
    }

    /** Everything after the first word of these declarations. */
    List<SExpression> partsOf(String kind) {
        return all(kind).stream().flatMap(each -> each.rest().stream()).toList();
    }

    List<SExpression> all(String kind, String name) {
        return byName.getOrDefault(kind, Map.of()).getOrDefault(name, List.of());
    }

    Optional<SExpression> find(String kind, String name) {
        return has(kind, name) ? Optional.of(all(kind, name).get(0)) : Optional.empty();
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
        List<Method> found = methodsNamed(name);
        if (found.size() != 1) {
            throw new UnknownCodeException("the code has " + found.size() + " methods with the name " + name);
        }
        return found.get(0);
    }

    List<Method> methodsNamed(String name) {
        return program.methodsOf(classNamed(name.substring(0, name.indexOf('.')))).stream()
                .filter(method -> method.name().equals(name))
                .toList();
    }
}
