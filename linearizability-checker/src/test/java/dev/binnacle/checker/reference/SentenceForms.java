package dev.binnacle.checker.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The forms that the sentences of an explanation can have, each with the condition under which it is true.
 *
 * @param <T> what the reference knows about one history
 */
final class SentenceForms<T> {
    private final List<Form<T>> forms = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    private record Form<T>(String template, Pattern pattern, BiPredicate<T, Parts> isTrue) {}

    /** The texts that a sentence has in the places of its form. */
    record Parts(List<String> texts) {
        String text(int place) {
            return texts.get(place);
        }

        long number(int place) {
            return Long.parseLong(texts.get(place));
        }

        boolean is(int place, Object value) {
            return texts.get(place).equals(String.valueOf(value));
        }

        /** Returns the index of the record that the text names by its line. The first line is the header. */
        int record(int place) {
            return Integer.parseInt(texts.get(place).replaceAll(".*\\(line (\\d+).*", "$1")) - 2;
        }
    }

    /** @param template the sentence with {@code #} in place of a number and {@code %} in place of any text */
    void add(String template, BiPredicate<T, Parts> isTrue) {
        String regex = Pattern.quote(template).replace("#", "\\E(-?\\d+)\\Q").replace("%", "\\E(.*?)\\Q");
        forms.add(new Form<>(template, Pattern.compile(regex), isTrue));
        counts.put(template, 0);
    }

    /** Fails unless each sentence is true by the first form that it has. */
    void requireTrue(T facts, List<String> sentences, Supplier<String> history) {
        for (String sentence : sentences) {
            Form<T> form = forms.stream()
                    .filter(each -> each.pattern.matcher(sentence).matches())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no check for: " + sentence + "\n" + history.get()));
            counts.merge(form.template, 1, Integer::sum);
            if (!form.isTrue.test(facts, parts(form.pattern.matcher(sentence)))) {
                throw new AssertionError("not true: " + sentence + "\n" + history.get() + String.join("\n", sentences));
            }
        }
    }

    private static Parts parts(Matcher matcher) {
        return new Parts(IntStream.rangeClosed(1, matcher.matches() ? matcher.groupCount() : 0)
                .mapToObj(matcher::group)
                .toList());
    }

    /** A form that never occurs is not checked. A few are so rare that even the full comparison may lack them. */
    void requireManyToHaveOccurred() {
        counts.forEach((template, count) -> System.out.println(count + " times: " + template));
        assertThat(counts.values()).filteredOn(count -> count > 0).hasSizeGreaterThan(counts.size() / 3);
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
