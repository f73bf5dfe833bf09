package dev.binnacle.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Combines flags, environment variables and the config file into a {@link MemberConfig}, with etcd's order of
 * precedence: a config file replaces the flags and variables, and a flag may not contradict its variable. Unlike in
 * etcd, a protection counts beside a config file, too.
 */
public final class ConfigLoader {
    private static final String VARIABLE_PREFIX = "ETCD_";
    private static final String FILE_VARIABLE = "ETCD_CONFIG_FILE";

    private ConfigLoader() {}

    /** @param warnings to log once the log is set up */
    public record LoadedConfig(MemberConfig config, List<String> warnings) {
        public LoadedConfig {
            warnings = List.copyOf(warnings);
        }
    }

    public static boolean isVersionRequested(Map<String, String> flags) throws ConfigException {
        return new FlagValues(flags, false).bool("version");
    }

    /** @param flags values by the name of the flag */
    public static LoadedConfig load(Map<String, String> flags, Map<String, String> environment) throws ConfigException {
        List<String> warnings = new ArrayList<>();
        String fileFlag = flags.getOrDefault("config-file", "");
        String file = fileFlag.isEmpty() ? environment.getOrDefault(FILE_VARIABLE, "") : fileFlag;
        FlagValues values = file.isEmpty()
                ? new FlagValues(normalized(mergeEnvironment(flags, environment, warnings)), false)
                : readFile(Path.of(file), flags, environment, warnings);
        MemberConfig config = MemberConfigBuilder.build(values, commandLine(flags, !file.isEmpty()), warnings);
        if (file.isEmpty()) {
            rejectV2Bootstrap(flags, config);
        }
        warnIfWithoutEffect(values, warnings);
        return new LoadedConfig(config, warnings);
    }

    /** The command line as everybody may see it. */
    private static List<String> commandLine(Map<String, String> flags, boolean hasFile) {
        List<String> words = new ArrayList<>(List.of("binnacle", "server"));
        for (Flag flag : FlagTable.FLAGS.all()) {
            String value = flags.get(flag.name());
            if (value != null) {
                // An ignored flag was not checked, so even a URL may hold a secret.
                boolean isUsed = !hasFile || flag.name().equals("config-file");
                words.add("--" + flag.name() + "=" + (isUsed ? flag.shown(value) : "..."));
            }
        }
        return words;
    }

    /** A member with data ignores these flags, as etcd does. One without data would found a cluster of its own. */
    private static void rejectV2Bootstrap(Map<String, String> flags, MemberConfig config) throws ConfigException {
        boolean isProxy = !flags.getOrDefault("proxy", "off").equals("off");
        if ((isProxy || !flags.getOrDefault("discovery", "").isEmpty())
                && !Files.isDirectory(config.directories().dataDir().resolve("member"))) {
            throw new ConfigException(
                    ConfigException.USAGE,
                    isProxy
                            ? "--proxy: there is no v2 proxy; let the clients connect to the members"
                            : "--discovery: there is no v2 discovery; give a new member --initial-cluster");
        }
    }

    private static FlagValues readFile(
            Path file, Map<String, String> flags, Map<String, String> environment, List<String> warnings)
            throws ConfigException {
        Map<String, String> ofFile = YamlSource.read(file, warnings);
        Map<String, String> values = normalized(ofFile);
        List<String> ignored = new ArrayList<>();
        for (Flag flag : FlagTable.FLAGS.all()) {
            String ofFlag = flags.getOrDefault(flag.name(), "");
            String ofVariable = environment.getOrDefault(flag.environmentVariable(), "");
            if (flag.protects()) {
                addProtection(values, flag, ofFlag, "--" + flag.name());
                addProtection(values, flag, ofVariable, flag.environmentVariable());
            } else if (!flag.name().equals("config-file") && !(ofFlag + ofVariable).isEmpty()) {
                ignored.add(flag.name());
            }
        }
        boolean hasPassword = values.containsKey("root-password") || values.containsKey("root-password-file");
        if (ofFile.containsKey("root-password") && !hasPassword) {
            throw ConfigException.invalid("root-password in " + file + " has no value. A password that YAML takes"
                    + " for a comment, an anchor, a tag or null, such as #a, &a, !a or ~, needs quotes");
        }
        if (!ignored.isEmpty()) {
            warnings.add(
                    "a config file is given, so these flags or variables are ignored: " + String.join(", ", ignored));
        }
        return new FlagValues(values, true);
    }

    /** A default asks for nothing: images and sample files spell out all of them. */
    private static void addProtection(Map<String, String> values, Flag flag, String value, String source)
            throws ConfigException {
        if (value.isEmpty() || flag.isSame(value, flag.defaultValue())) {
            return;
        }
        String other = values.put(flag.name(), value);
        if (other != null && !flag.isSame(other, value) && !flag.isSame(other, flag.defaultValue())) {
            throw ConfigException.invalid(source + " contradicts another setting of " + flag.name()
                    + ", in the config file or on the command line; remove one of the two");
        }
    }

    private static Map<String, String> mergeEnvironment(
            Map<String, String> flags, Map<String, String> environment, List<String> warnings) throws ConfigException {
        Map<String, String> values = new HashMap<>(flags);
        TreeSet<String> unknown = new TreeSet<>(environment.keySet());
        unknown.removeIf(name -> !name.startsWith(VARIABLE_PREFIX) || name.equals("ETCD_UNSUPPORTED_ARCH"));
        for (Flag flag : FlagTable.FLAGS.all()) {
            // Images and compose files pass on variables that are empty: an empty one is as good as none.
            String value = environment.getOrDefault(flag.environmentVariable(), "");
            unknown.remove(flag.environmentVariable());
            if (value.isEmpty() || flag.name().equals("version")) {
                continue;
            }
            if (flags.containsKey(flag.name())) {
                throw ConfigException.invalid("conflicting environment variable " + flag.environmentVariable()
                        + " is shadowed by corresponding command-line flag --" + flag.name()
                        + "; unset one of the two");
            }
            values.put(flag.name(), value);
        }
        // Only the names, because a value may be a password.
        unknown.forEach(name -> warnings.add("unrecognized environment variable " + name));
        return values;
    }

    /** Replaces old names by those of today, which win if both are given, and removes empty values. */
    private static Map<String, String> normalized(Map<String, String> given) throws ConfigException {
        Map<String, String> values = new HashMap<>(given);
        for (Flag flag : FlagTable.FLAGS.all()) {
            String value = values.get(flag.name());
            if (value == null) {
                continue;
            }
            if (value.isEmpty() && flag.resolved().mayBeEmpty()) {
                values.remove(flag.name());
            } else if (flag.isAlias()) {
                values.remove(flag.name());
                flag.applyAlias(value, values);
            }
        }
        return values;
    }

    private static void warnIfWithoutEffect(FlagValues values, List<String> warnings) {
        for (Flag flag : FlagTable.FLAGS.all()) {
            if (flag.hasNoEffect() && values.isChanged(flag)) {
                warnings.add("--" + flag.name() + " has no effect: " + flag.help());
            }
        }
    }
}
