package dev.binnacle.replication.config;

import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The texts of {@code explanations.properties}: what a member has seen, what it waits for, and the way out. */
public final class Explanations {
    private static final ResourceBundle TEXTS =
            ResourceBundle.getBundle(Explanations.class.getPackageName() + ".explanations", Locale.ROOT);
    private static final Pattern NAME = Pattern.compile("\\{([\\w.]+)}");

    private Explanations() {}

    public static boolean has(String key) {
        return TEXTS.containsKey(key);
    }

    /** @param values has one for each name in braces that is no text */
    public static String of(String key, Function<String, ? extends @Nullable Object> values) {
        return NAME.matcher(TEXTS.getString(key)).replaceAll(match -> {
            String name = match.group(1);
            return Matcher.quoteReplacement(has(name) ? of(name, values) : String.valueOf(values.apply(name)));
        });
    }
}
