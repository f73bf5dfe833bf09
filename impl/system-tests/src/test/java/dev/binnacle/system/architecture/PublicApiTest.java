package dev.binnacle.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.conventions.SourceTree;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The file {@code api.txt} of a library has the signatures that programs may rely on. None may disappear. A line {@code
 * type NAME} promises a type with its members, and {@code opaque NAME} only its name. {@code -Drewrite} adds the lines
 * that are missing, and never removes one.
 */
class PublicApiTest {
    private static final Pattern OWN_TYPE = Pattern.compile("dev\\.binnacle(\\.[a-z]+)+\\.[A-Z]\\w*");

    private static Path fileOf(String module) {
        return SourceTree.ROOT.resolve(module).resolve("api.txt");
    }

    private static List<String> committed(String module) {
        return SourceTree.read(fileOf(module)).lines().toList();
    }

    private static Stream<String> names(String module, String kind) {
        return committed(module).stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1));
    }

    /** Returns the lines that describe the promised types as they are now. */
    private static List<String> current(String module) {
        return Stream.concat(
                        names(module, "type")
                                .flatMap(name -> Stream.concat(Stream.of("type " + name), signatures(load(name)))),
                        names(module, "opaque")
                                .map(name -> "opaque " + load(name).getName()))
                .toList();
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PublicApiTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError("the promised type " + name + " is gone", e);
        }
    }

    private static Stream<String> signatures(Class<?> type) {
        Stream<String> members = Stream.<Member[]>of(
                        type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !Set.of("equals", "hashCode", "toString").contains(member.getName()))
                .map(PublicApiTest::signature)
                .sorted();
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .filter(each -> !each.equals(Object.class) && !each.equals(Record.class) && !type.isEnum())
                .map(each -> "is a " + each.getTypeName());
        Stream<String> nested = Arrays.stream(type.getDeclaredClasses())
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(PublicApiTest::signatures);
        String name = type.getName().substring(type.getPackageName().length() + 1);
        String kind = (Modifier.isPublic(type.getModifiers()) ? "public " : "")
                + (type.isInterface() ? "interface" : "class");
        return Stream.concat(
                Stream.of(Stream.of(kind), supertypes, members)
                        .flatMap(each -> each)
                        .map(each -> "  " + name + ": " + each),
                nested);
    }

    private static String signature(Member member) {
        String prefix = Modifier.isStatic(member.getModifiers()) ? "static " : "";
        if (member instanceof Method method) {
            return prefix + method.getName() + parameters(method.getGenericParameterTypes()) + " "
                    + method.getGenericReturnType().getTypeName() + exceptions(method.getExceptionTypes())
                    + (Modifier.isAbstract(method.getModifiers()) ? " abstract" : "");
        }
        return member instanceof Constructor<?> constructor
                ? "new" + parameters(constructor.getGenericParameterTypes())
                : prefix + member.getName() + " "
                        + ((Field) member).getGenericType().getTypeName();
    }

    private static String parameters(Type[] types) {
        return Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String exceptions(Type[] types) {
        return types.length == 0 ? "" : " throws" + parameters(types);
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizability-checker", "fault-injection/harness", "impl/testing"})
    void no_promised_signature_has_disappeared_and_every_new_one_is_recorded(String module) throws IOException {
        List<String> current = current(module);

        assertThat(committed(module))
                .as("promised signatures; programs that use a missing one would break")
                .isSubsetOf(current);
        if (System.getProperty("rewrite") != null) {
            Files.write(fileOf(module), current);
        }
        assertThat(current).as("signatures; -Drewrite promises the new ones").isSubsetOf(committed(module));
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizability-checker", "fault-injection/harness", "impl/testing"})
    void promised_signatures_name_only_promised_types(String module) {
        List<String> named = current(module).stream()
                .flatMap(line -> OWN_TYPE.matcher(line).results())
                .map(MatchResult::group)
                .distinct()
                .toList();

        assertThat(named)
                .isSubsetOf(Stream.concat(names(module, "type"), names(module, "opaque"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizability-checker", "fault-injection/harness", "impl/testing"})
    void every_other_public_type_is_in_a_package_that_is_marked_as_internal(String module) {
        Path sources = SourceTree.ROOT.resolve(module).resolve("src/main/java");
        List<String> unmarked = SourceTree.javaFiles().stream()
                .filter(file ->
                        file.startsWith(sources) && SourceTree.read(file).contains("\npublic "))
                .filter(file -> !SourceTree.read(file.resolveSibling("package-info.java"))
                        .contains("Internal"))
                .map(file ->
                        sources.relativize(file).toString().replace(".java", "").replace('/', '.'))
                .toList();

        assertThat(unmarked).isSubsetOf(names(module, "type").toList());
    }
}
