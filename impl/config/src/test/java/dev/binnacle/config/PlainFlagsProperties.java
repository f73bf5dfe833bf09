package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class PlainFlagsProperties {
    @Example
    void the_usual_forms_are_read() {
        assertThat(PlainFlags.parse(List.of("--name", "a", "--auto-tls", "--initial-cluster=a=http://a:1")))
                .contains(Map.of("name", "a", "auto-tls", "true", "initial-cluster", "a=http://a:1"));
    }

    @Property(tries = 2000)
    void what_is_read_has_the_same_meaning_for_picocli(@ForAll("arguments") List<String> arguments)
            throws ConfigException {
        Optional<Map<String, String>> flags = PlainFlags.parse(arguments);

        if (flags.isPresent()) {
            assertThat(flags).contains(FlagOptions.parse(arguments.toArray(String[]::new)));
        }
    }

    @Provide
    Arbitrary<List<String>> arguments() {
        Arbitrary<String> flags = Arbitraries.of(FlagTable.FLAGS.all()).map(flag -> "--" + flag.name());
        Arbitrary<String> values =
                Arbitraries.of("", "a", "a=b", "false", "-1", "--", "--name", "@@a", "\"a b\"", " a ", "${HOME}", "-h");
        return Arbitraries.oneOf(
                        flags, values, Combinators.combine(flags, values).as((flag, value) -> flag + "=" + value))
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
    }
}
