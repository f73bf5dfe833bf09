package dev.binnacle.config;

import dev.binnacle.cli.GoDuration;
import dev.binnacle.transport.PeerUrl;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values of flags from any source, and the defaults of those that are not set. */
final class FlagValues {
    private static final Set<String> TCP_SCHEMES = Set.of("http", "https");
    private static final Set<String> UNIX_SCHEMES = Set.of("unix", "unixs");
    private static final Pattern LOGIN = Pattern.compile("(?i)https?://[^,]*@|:[^,/]*@");
    private static final Map<String, Integer> RADIXES = Map.of("0x", 16, "0o", 8, "0b", 2);

    private final Map<String, String> values;
    private final boolean areFromFile;

    /** @param areFromFile whether the config file has them, whose rules differ from those of flags and variables */
    FlagValues(Map<String, String> values, boolean areFromFile) {
        this.values = new HashMap<>(values);
        this.areFromFile = areFromFile;
    }

    boolean areFromFile() {
        return areFromFile;
    }

    boolean isSet(String name) {
        return values.containsKey(name);
    }

    /** Whether the flag has another value than its default. */
    boolean isChanged(Flag flag) {
        String value = values.get(flag.name());
        return value != null && (flag.kind() == Flag.Kind.ANYTHING || !flag.isSame(value, flag.defaultValue()));
    }

    String text(String name) {
        String defaultValue = FlagTable.FLAGS.get(name).defaultValue();
        return values.getOrDefault(name, defaultValue);
    }

    /** Null if the flag is not given. */
    @Nullable
    Path path(String name) {
        return text(name).isEmpty() ? null : Path.of(text(name));
    }

    boolean bool(String name) throws ConfigException {
        return parseBool(text(name)).orElseThrow(() -> invalidValue(name, "is true or false"));
    }

    /** In Go's notations. */
    static Optional<Boolean> parseBool(String text) {
        return switch (text) {
            case "true", "1", "t", "T", "TRUE", "True" -> Optional.of(true);
            case "false", "0", "f", "F", "FALSE", "False" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** As in Go, the prefix 0x, 0o or 0b selects another base, and digits may be grouped by underscores. */
    long number(String name) throws ConfigException {
        String digits = text(name).replace("_", "").toLowerCase(Locale.ROOT);
        Integer radix = digits.length() < 2 ? null : RADIXES.get(digits.substring(0, 2));
        try {
            return radix == null ? Long.parseLong(digits) : Long.parseLong(digits.substring(2), radix);
        } catch (NumberFormatException e) {
            throw invalidValue(name, "is a whole number");
        }
    }

    int positiveInt(String name) throws ConfigException {
        return intFrom(1, name);
    }

    int intFrom(int min, String name) throws ConfigException {
        long value = number(name);
        if (value < min || value > Integer.MAX_VALUE) {
            throw invalidValue(name, "is a number from " + min + " to " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    /** For flags of which 0 means the default. */
    int intOrDefault(String name) throws ConfigException {
        int value = intFrom(0, name);
        return value == 0 ? Integer.parseInt(FlagTable.FLAGS.get(name).defaultValue()) : value;
    }

    long durationMs(String name) throws ConfigException {
        return TimeUnit.NANOSECONDS.toMillis(durationNs(name, text(name)));
    }

    /** For flags of which 0 means the default. */
    long durationMsOrDefault(String name) throws ConfigException {
        return TimeUnit.NANOSECONDS.toMillis(durationNsOrDefault(name));
    }

    /** For flags of which 0 means the default. */
    long durationNsOrDefault(String name) throws ConfigException {
        long value = durationNs(name, text(name));
        return value == 0 ? durationNs(name, FlagTable.FLAGS.get(name).defaultValue()) : value;
    }

    private long durationNs(String name, String text) throws ConfigException {
        long ns =
                GoDuration.parseNs(text).orElseThrow(() -> invalidValue(name, "is a duration such as 300ms or 1h30m"));
        if (ns < 0) {
            throw invalidValue(name, "is not negative");
        }
        return ns;
    }

    List<String> list(String name) {
        String text = text(name);
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    String choice(String name) throws ConfigException {
        Flag flag = FlagTable.FLAGS.get(name);
        if (!flag.choices().contains(text(name))) {
            throw invalidValue(name, "is one of " + String.join(", ", flag.choices()));
        }
        return text(name);
    }

    /** A member would ignore such a login, and show it wherever it names the URL. */
    void rejectLogins(String name) throws ConfigException {
        if (LOGIN.matcher(text(name)).find()) {
            throw ConfigException.invalid("--" + name + " has a URL with a login, which protects nothing; remove it");
        }
    }

    /** Each URL once, in ascending order. */
    List<URI> urls(String name) throws ConfigException {
        rejectLogins(name);
        Set<URI> urls = new TreeSet<>(Comparator.comparing(URI::toString));
        for (String text : list(name)) {
            urls.add(url(ConfigException.USAGE, name, text));
        }
        return List.copyOf(urls);
    }

    /**
     * @param exitCode of the exception for an invalid URL: it differs between flags that are URLs and flags that
     * contain one
     */
    static URI url(int exitCode, String name, String text) throws ConfigException {
        try {
            URI url = new URI(text.strip());
            String scheme = String.valueOf(url.getScheme());
            if (UNIX_SCHEMES.contains(scheme)) {
                return url;
            }
            if (!TCP_SCHEMES.contains(scheme)) {
                throw invalidUrl(exitCode, name, text, "URL scheme must be http, https, unix or unixs");
            }
            if (PeerUrl.port(url) < 0) {
                throw invalidUrl(exitCode, name, text, "URL address does not have the form \"host:port\"");
            }
            if (!url.getRawPath().isEmpty()) {
                throw invalidUrl(exitCode, name, text, "URL must not contain a path");
            }
            return url;
        } catch (URISyntaxException e) {
            throw invalidUrl(exitCode, name, text, "not a URL (" + e.getReason() + ")");
        }
    }

    static boolean isUnixSocket(URI url) {
        return UNIX_SCHEMES.contains(url.getScheme());
    }

    private static ConfigException invalidUrl(int exitCode, String name, String text, String reason) {
        return new ConfigException(
                exitCode,
                "invalid value \"" + text + "\" for --" + name + ": " + reason
                        + "; write it as in http://10.0.0.1:2379");
    }

    ConfigException invalidValue(String name, String rule) {
        return new ConfigException(
                ConfigException.USAGE,
                "invalid value \"" + FlagTable.FLAGS.get(name).shown(text(name)) + "\" for flag --" + name + ": it "
                        + rule);
    }
}
