package dev.binnacle.spec.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The classes of one package and the packages below it. Everything else is the JDK. */
public final class Program {
    private final String prefix;
    private final Function<String, byte[]> classFiles;
    private final Map<String, ClassNode> classes = new ConcurrentHashMap<>();
    private final Map<String, List<Method>> methods = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Field>> fields = new ConcurrentHashMap<>();
    private final Map<String, List<String>> constants = new ConcurrentHashMap<>();

    /**
     * Reads classes when they are needed.
     *
     * @param prefix such as {@code dev/binnacle/raft/}
     * @param classFiles the class file for a name with slashes
     */
    public Program(String prefix, Function<String, byte[]> classFiles) {
        this.prefix = prefix;
        this.classFiles = classFiles;
    }

    /** The class file that this JVM would load. */
    public static byte[] fromClassPath(String name) {
        try (InputStream in = Program.class.getResourceAsStream("/" + name + ".class")) {
            if (in == null) {
                throw new UnknownCodeException("the class " + name + " is not on the class path");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name without package and outer class. */
    public static String simpleName(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }

    public boolean has(String name) {
        return name.startsWith(prefix);
    }

    public ClassNode load(String name) {
        return classes.computeIfAbsent(name, any -> {
            ClassNode node = new ClassNode();
            new ClassReader(classFiles.apply(name)).accept(node, ClassReader.SKIP_FRAMES);
            return node;
        });
    }

    /** The classes that an object of this type can have; none if the type is open to further classes. */
    public List<String> classesOf(String type) {
        if (!has(type)) {
            return List.of();
        }
        ClassNode node = load(type);
        if (node.permittedSubclasses == null) {
            return (node.access & Opcodes.ACC_FINAL) == 0 ? List.of() : List.of(type);
        }
        List<String> all = new ArrayList<>((node.access & Opcodes.ACC_ABSTRACT) == 0 ? List.of(type) : List.of());
        for (String subclass : node.permittedSubclasses) {
            if (classesOf(subclass).isEmpty()) {
                return List.of();
            }
            all.addAll(classesOf(subclass));
        }
        return List.copyOf(all);
    }

    /** The class, its superclasses, and then its interfaces, as far as they belong to the program. */
    public List<String> typesOf(String name) {
        List<String> all = new ArrayList<>();
        for (String each = name; has(each); each = load(each).superName) {
            all.add(each);
        }
        for (int i = 0; i < all.size(); i++) {
            load(all.get(i)).interfaces.stream().filter(this::has).forEach(all::add);
        }
        return all;
    }

    /** The method that a call on an object of this class executes; null if it is one of the JDK. */
    public @Nullable Method method(String owner, String name, String descriptor) {
        List<Method> found = typesOf(owner).stream()
                .flatMap(type -> methodsOf(type).stream())
                .filter(method ->
                        method.node().name.equals(name) && method.node().desc.equals(descriptor))
                .toList();
        if (found.size() > 1 && (load(found.get(0).owner()).access & Opcodes.ACC_INTERFACE) != 0) {
            throw new UnknownCodeException(simpleName(owner) + " inherits " + name + " from several interfaces");
        }
        return found.isEmpty() ? null : found.get(0);
    }

    /** The methods with code that the class itself declares. */
    public List<Method> methodsOf(String owner) {
        return methods.computeIfAbsent(
                owner,
                any -> load(owner).methods.stream()
                        .filter(node -> node.instructions.size() > 0)
                        .map(node -> new Method(owner, node))
                        .toList());
    }

    /** The methods that a call may execute, as far as the classes of its owner are known. */
    public List<Method> targetsOf(String owner, String name, String descriptor) {
        return Stream.concat(Stream.of(owner), classesOf(owner).stream())
                .flatMap(each -> Stream.ofNullable(method(each, name, descriptor)))
                .distinct()
                .toList();
    }

    /** Whether a chain of calls leads from one method to the other. */
    public boolean mayCall(Method caller, Method called) {
        Set<Method> reached = new HashSet<>();
        addCalled(caller, reached);
        return reached.contains(called);
    }

    private void addCalled(Method caller, Set<Method> reached) {
        for (AbstractInsnNode instruction : caller.node().instructions) {
            if (instruction instanceof MethodInsnNode call) {
                targetsOf(call.owner, call.name, call.desc).stream()
                        .filter(reached::add)
                        .forEach(each -> addCalled(each, reached));
            }
        }
    }

    public boolean isRecord(String type) {
        return has(type) && load(type).superName.equals("java/lang/Record");
    }

    public Optional<Field> field(String owner, String name) {
        Map<String, Field> byName = fields.computeIfAbsent(
                owner,
                any -> typesOf(owner).stream()
                        .flatMap(type -> fieldsOf(type).stream())
                        .collect(Collectors.toMap(Field::name, field -> field, (own, inherited) -> own)));
        return Optional.ofNullable(byName.get(name));
    }

    /** The fields that the class itself declares for its objects. */
    public List<Field> fieldsOf(String owner) {
        return load(owner).fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0)
                .map(field -> new Field(
                        owner,
                        field.name,
                        Type.getType(field.desc),
                        (field.access & Opcodes.ACC_FINAL) != 0,
                        isNullable(field)))
                .toList();
    }

    private static boolean isNullable(FieldNode field) {
        return field.visibleTypeAnnotations != null
                && field.visibleTypeAnnotations.stream().anyMatch(each -> each.desc.endsWith("/Nullable;"));
    }

    /** The constants of an enum, in order; none for other types. */
    public List<String> constantsOf(String type) {
        return !has(type)
                ? List.of()
                : constants.computeIfAbsent(
                        type,
                        any -> load(type).fields.stream()
                                .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                                .map(field -> field.name)
                                .toList());
    }
}
