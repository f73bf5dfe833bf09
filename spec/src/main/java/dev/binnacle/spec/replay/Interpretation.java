package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.logic.Vocabulary;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Concrete values for the names of a model. A sort with n values has the values 0 to n - 1, in their order, and each
 * constant is 0.
 */
public final class Interpretation {
    /** The value of a function for each argument. */
    public static final class Values {
        private int[] values = new int[16];
        private int count;

        public void add(int value) {
            if (count == values.length) {
                values = Arrays.copyOf(values, count * 2);
            }
            values[count++] = value;
        }

        public int get(int argument) {
            Objects.checkIndex(argument, count);
            return values[argument];
        }
    }

    private final Vocabulary vocabulary;
    private final Map<String, Integer> sizes = new HashMap<>();
    private final Map<String, Values> functions = new HashMap<>();
    private final FactTable[] relations;

    public Interpretation(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
        vocabulary.sorts().forEach(sort -> sizes.put(sort, 1));
        vocabulary.functions().keySet().forEach(name -> functions.put(name, new Values()));
        this.relations = vocabulary.numbers().keySet().stream()
                .map(name -> new FactTable(vocabulary.relation(name).sorts().size()))
                .toArray(FactTable[]::new);
    }

    /**
     * Reads {@code (world (server 3) (termOf 0 1) (member (0 0) (1 0)))}: the size of a sort, the values of a function,
     * the facts of a fixed relation. {@code (voters (0 1 2) (0 1 2 3))} stands for the quorums of these configurations.
     * A function without values is 0 everywhere.
     */
    public static Interpretation parse(Vocabulary vocabulary, SExpression world) {
        Interpretation interpretation = new Interpretation(vocabulary);
        for (SExpression part : world.rest()) {
            String name = part.head();
            if (vocabulary.sorts().contains(name)) {
                interpretation.setSize(name, numbers(part.rest())[0]);
            } else if (vocabulary.functions().containsKey(name)) {
                int[] values = numbers(part.rest());
                Arrays.stream(values).forEach(interpretation.function(name)::add);
                interpretation.setSize(
                        Objects.requireNonNull(vocabulary.functions().get(name)).argumentSort(), values.length);
            } else if (vocabulary.fixed().containsKey(name)) {
                part.rest().forEach(fact -> interpretation.facts(name).add(new FactTable.Fact(numbers(fact.items()))));
            } else if (name.equals("voters")) {
                Configurations configurations = new Configurations(interpretation);
                part.rest().forEach(voters -> configurations.add(numbers(voters.items())));
            } else {
                throw part.error("neither a sort, a function nor a fixed relation: " + name);
            }
        }
        vocabulary.functions().values().forEach(interpretation::complete);
        return interpretation;
    }

    void complete(Vocabulary.Function function) {
        Values values = function(function.name());
        while (values.count < size(function.argumentSort())) {
            values.add(0);
        }
    }

    private static int[] numbers(List<SExpression> words) {
        return words.stream().mapToInt(each -> Integer.parseInt(each.word())).toArray();
    }

    public Vocabulary vocabulary() {
        return vocabulary;
    }

    public void setSize(String sort, int size) {
        sizes.put(sort, size);
    }

    public int size(String sort) {
        return Objects.requireNonNull(sizes.get(sort), sort);
    }

    public Values function(String name) {
        return Objects.requireNonNull(functions.get(name), name);
    }

    public FactTable facts(String relation) {
        return facts(numberOf(vocabulary, relation));
    }

    static int numberOf(Vocabulary vocabulary, String relation) {
        return Objects.requireNonNull(vocabulary.numbers().get(relation), relation);
    }

    /** As above, by the number of the relation. */
    FactTable facts(int relation) {
        return relations[relation];
    }
}
