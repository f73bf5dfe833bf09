package dev.binnacle.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The flags of a member as picocli options, in Go's notation: {@code --x=v}, {@code --x v}, {@code -x v}, and
 * {@code --x} for true.
 */
public final class FlagOptions {
    private FlagOptions() {}

    /**
     * Adds all flags to a command. The help lists those that {@code isListed} accepts by name, unless they have no
     * effect.
     */
    public static void addTo(CommandSpec spec, Predicate<String> isListed) {
        spec.parser().posixClusteredShortOptionsAllowed(false);
        Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        for (Flag flag : FlagTable.FLAGS.all()) {
            if (!flag.isListed() || !isListed.test(flag.name())) {
                spec.addOption(option(flag).hidden(true).build());
            } else {
                groups.computeIfAbsent(flag.group(), group -> new ArrayList<>())
                        .add(option(flag).build());
            }
        }
        groups.forEach((name, options) -> {
            ArgGroupSpec.Builder group = ArgGroupSpec.builder()
                    .heading("%n" + name + ":%n")
                    .validate(false)
                    .order(groups.size());
            options.forEach(group::addArg);
            spec.addArgGroup(group.build());
        });
    }

    private static OptionSpec.Builder option(Flag flag) {
        boolean isBoolean = flag.isBoolean();
        String defaultText = flag.defaultValue().isEmpty()
                ? ""
                : " (default: " + flag.defaultValue().replace("%", "%%") + ")";
        OptionSpec.Builder option = OptionSpec.builder("--" + flag.name(), "-" + flag.name())
                .type(String.class)
                .arity(flag.kind() == Flag.Kind.ANYTHING ? "0..1" : "1")
                .paramLabel(
                        isBoolean ? "[true|false]" : "<" + flag.kind().name().toLowerCase(Locale.ROOT) + ">")
                .description(flag.help() + defaultText);
        if (isBoolean) {
            option.preprocessor((arguments, spec, argument, info) -> {
                if (!"=".equals(info.get("separator"))) {
                    arguments.push("true"); // as in Go, the next argument is not the value of a boolean flag
                }
                return false;
            });
        }
        return option;
    }

    /** The flags in the arguments of the command {@code server}, by name. The last value of a flag counts. */
    public static Map<String, String> parse(String... arguments) throws ConfigException {
        CommandSpec spec = CommandSpec.create().name("server");
        addTo(spec, name -> false);
        try {
            return values(
                    new CommandLine(spec).setOverwrittenOptionsAllowed(true).parseArgs(arguments));
        } catch (ParameterException e) {
            throw errorOf(e);
        }
    }

    /** The flags that were given, by name. */
    public static Map<String, String> values(ParseResult result) {
        Map<String, String> values = new HashMap<>();
        for (OptionSpec option : result.matchedOptions()) {
            String name = option.longestName().replaceFirst("^--?", "");
            if (FlagTable.FLAGS.contains(name)) {
                values.put(name, option.getValue());
            }
        }
        return values;
    }

    /** Describes a parse error as etcd does, with etcd's exit code. */
    public static ConfigException errorOf(ParameterException exception) {
        String help = "'" + exception.getCommandLine().getCommandSpec().qualifiedName() + " --help'";
        if (!(exception instanceof UnmatchedArgumentException unmatched)) {
            return new ConfigException(ConfigException.USAGE, exception.getMessage() + "; see " + help);
        }
        String argument = unmatched.getUnmatched().get(0);
        Optional<String> secret = argument.startsWith("--") ? Optional.empty() : secretFlagOf(unmatched);
        if (secret.isPresent()) { // the argument may be a part of its value
            return new ConfigException(
                    argument.startsWith("-") ? ConfigException.USAGE : ConfigException.INVALID,
                    "an argument is not a valid flag; flags are written as --name=value. If the value of --"
                            + secret.get() + " has spaces, put it in quotes");
        }
        if (argument.startsWith("-")) {
            // What follows the name may be a secret, also after a space or a colon in place of the equals sign.
            String name = argument.split("=", 2)[0].replaceFirst("(?s)^([-\\w.]+[^-\\w.]).+", "$1...");
            return new ConfigException(
                    ConfigException.USAGE,
                    "flag provided but not defined: " + name + "; see " + help + " for all flags");
        }
        return ConfigException.invalid("'" + argument + "' is not a valid flag; flags are written as --name=value");
    }

    /** The flag with a secret value that comes last before the first unknown argument, if no other flag follows it. */
    private static Optional<String> secretFlagOf(UnmatchedArgumentException exception) {
        List<String> arguments = exception.getCommandLine().getParseResult().expandedArgs();
        int end = arguments.indexOf(exception.getUnmatched().get(0));
        return arguments.subList(0, Math.max(0, end)).stream()
                .filter(argument -> argument.startsWith("-"))
                .map(argument -> argument.split("=", 2)[0].replaceFirst("^--?", ""))
                .filter(FlagTable.FLAGS::contains)
                .reduce((earlier, later) -> later)
                .filter(name -> !FlagTable.FLAGS.get(name).isShown());
    }
}
