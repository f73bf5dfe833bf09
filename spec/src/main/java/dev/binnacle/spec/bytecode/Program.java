package dev.binnacle.spec.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The classes of one package and the packages below it. Everything else is the JDK. */
public final class Program {
    private final String prefix;
    private final Function<String, byte[]> classFiles;
    private final Map<String, ClassNode> classes = new ConcurrentHashMap<>();
    private final Map<String, Method> methods = new ConcurrentHashMap<>();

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
        return all;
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
        for (String type : typesOf(owner)) {
            for (MethodNode node : load(type).methods) {
                if (node.name.equals(name) && node.desc.equals(descriptor) && node.instructions.size() > 0) {
                    return methods.computeIfAbsent(type + "." + name + descriptor, any -> new Method(type, node));
                }
            }
        }
        return null;
    }

    public Optional<Field> field(String owner, String name) {
        return typesOf(owner).stream()
                .flatMap(type -> fieldsOf(type).stream())
                .filter(field -> field.name().equals(name))
                .findFirst();
    }

    /** The fields that the class itself declares for its objects. */
    public List<Field> fieldsOf(String owner) {
        return load(owner).fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0)
                .map(field ->
                        new Field(owner, field.name, Type.getType(field.desc), (field.access & Opcodes.ACC_FINAL) != 0))
                .toList();
    }

    /** The constants of an enum, in order; none for other types. */
    public List<String> constantsOf(String type) {
        return !has(type)
                ? List.of()
                : load(type).fields.stream()
                        .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                        .map(field -> field.name)
                        .toList();
    }
}
