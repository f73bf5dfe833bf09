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
 * precedence: a config file replaces all flags and variables, and a flag may not contradict its variable.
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
        MemberConfig config = MemberConfigBuilder.build(values, warnings);
        if (file.isEmpty()) {
            rejectV2Bootstrap(flags, config);
        }
        warnIfWithoutEffect(values, warnings);
        return new LoadedConfig(config, warnings);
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
        boolean hasVariables = FlagTable.FLAGS.all().stream()
                .map(Flag::environmentVariable)
                .anyMatch(name -> !name.equals(FILE_VARIABLE)
                        && !environment.getOrDefault(name, "").isEmpty());
        if (hasVariables || flags.keySet().stream().anyMatch(name -> !name.equals("config-file"))) {
            warnings.add("a config file is given: all other flags and variables are ignored");
        }
        Map<String, String> values = YamlSource.read(file, warnings);
        // Ignoring these would leave a new store open to all.
        for (String name : List.of("root-password", "root-password-file")) {
            String value = flags.getOrDefault(
                    name, environment.getOrDefault(FlagTable.FLAGS.get(name).environmentVariable(), ""));
            if (!value.isEmpty()) {
                values.putIfAbsent(name, value);
            }
        }
        return new FlagValues(normalized(values), true);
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
