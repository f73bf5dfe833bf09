package dev.binnacle.config;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The settings of a config file, with the names of flags as keys, except for those in {@link #KEYS}. Text counts as it
 * was typed; numbers and booleans may have any notation of YAML. Durations are text or, as etcd writes them,
 * nanoseconds.
 */
final class YamlSource {
    /** Keys within maps, and their flags. */
    static final Map<String, String> KEYS = keys();

    /** Keys that etcd accepts and that have no effect here, with the reason. */
    static final Map<String, String> KEYS_WITHOUT_EFFECT = new TreeMap<>(Map.of(
            "grpc-additional-server-options", "It is for Go programs that embed etcd.",
            "client-transport-security.skip-client-san-verification",
                    "The address of a client is never compared with its certificate.",
            "discovery-config.client.max-request-bytes", "Requests to the discovery service are small.",
            "discovery-config.client.max-recv-bytes", "Responses of the discovery service are small.",
            "discovery-config.client.secure.server-name",
                    "The certificate of the discovery service must be valid for the host of its endpoint.",
            "discovery-config.client.auth.token", "A member logs in with username and password."));

    /** Flags of text that may also be a number. */
    private static final Set<String> COUNTS =
            Set.of("auto-compaction-retention", "backup-keep-daily", "backup-keep-weekly", "backup-keep-monthly");

    /** Flags of text in which square brackets are characters like any other. */
    private static final Set<String> SECRETS = Set.of("root-password", "discovery-password");

    private final Path file;
    private final ConfigDocument document;
    private final List<String> warnings;
    private final Map<String, String> values = new HashMap<>();

    /** By flag: what YAML's own rules make of its text, such as 7 of 007. */
    private final Map<String, String> yamlReadings = new HashMap<>();

    /** By unknown key: the protection that it was meant to name. */
    private final Map<String, Flag> misspelled = new TreeMap<>();

    private YamlSource(Path file, List<String> warnings) throws ConfigException {
        this.file = file;
        this.document = ConfigDocument.read(file, YamlSource::mayHoldSecret);
        this.warnings = warnings;
    }

    private static Map<String, String> keys() {
        Map<String, String> keys = new TreeMap<>();
        for (String name : List.of(
                "cert-file",
                "key-file",
                "client-cert-file",
                "client-key-file",
                "client-cert-auth",
                "trusted-ca-file",
                "auto-tls")) {
            keys.put("client-transport-security." + name, name);
            keys.put("peer-transport-security." + name, "peer-" + name);
        }
        keys.put("client-transport-security.crl-file", "client-crl-file");
        keys.put("client-transport-security.allowed-cn", "client-cert-allowed-cn");
        keys.put("client-transport-security.allowed-hostname", "client-cert-allowed-hostname");
        keys.put("peer-transport-security.crl-file", "peer-crl-file");
        keys.put("peer-transport-security.allowed-cn", "peer-cert-allowed-cn");
        keys.put("peer-transport-security.allowed-hostname", "peer-cert-allowed-hostname");
        keys.put("peer-transport-security.skip-client-san-verification", "peer-skip-client-san-verification");
        keys.put("socket-options.reuse-port", "socket-reuse-port");
        keys.put("socket-options.reuse-address", "socket-reuse-address");
        keys.put("discovery-config.token", "discovery-token");
        String client = "discovery-config.client.";
        for (String name :
                List.of("endpoints", "dial-timeout", "request-timeout", "keepalive-time", "keepalive-timeout")) {
            keys.put(client + name, "discovery-" + name);
        }
        for (String name : List.of("insecure-transport", "insecure-skip-tls-verify", "cert", "key", "cacert")) {
            keys.put(client + "secure." + name, "discovery-" + name);
        }
        keys.put(client + "auth.username", "discovery-user");
        keys.put(client + "auth.password", "discovery-password");
        return keys;
    }

    /**
     * Returns the values by the name of their flag.
     *
     * @param warnings receives the keys that are unknown and therefore ignored, as in etcd
     */
    static Map<String, String> read(Path file, List<String> warnings) throws ConfigException {
        YamlSource source = new YamlSource(file, warnings);
        source.putAll("", source.document.settings());
        source.rejectMisspelledProtections();
        source.requireOneDirectory("wal-dir", "");
        if (source.values.containsKey("data-dir")) {
            source.requireOneDirectory("data-dir", "");
        } else {
            source.requireOneDirectory("name", ".etcd");
        }
        return source.values;
    }

    /** A member whose files are in {@code 7.etcd} must not begin anew in {@code 007.etcd}. */
    private void requireOneDirectory(String flag, String suffix) throws ConfigException {
        String typed = values.get(flag);
        String reading = yamlReadings.get(flag);
        if (reading == null || reading.equals(typed)) {
            return;
        }
        String[] files = Path.of(reading + suffix).toFile().list();
        if (files != null && files.length > 0) {
            throw ConfigException.invalid(flag + " in " + file + " is " + typed + ", which YAML also reads as "
                    + reading + ", and the directory " + reading + suffix + " has files. To keep them, write " + flag
                    + ": \"" + reading + "\"; to use " + typed + suffix + " instead, write " + flag + ": \"" + typed
                    + "\"");
        }
    }

    /** Whether the line has the key of a value that no output may show. */
    private static boolean mayHoldSecret(String line) {
        Stream<String> nested = KEYS.entrySet().stream()
                .filter(entry -> !FlagTable.FLAGS.get(entry.getValue()).isShown())
                .map(entry -> entry.getKey().substring(entry.getKey().lastIndexOf('.') + 1));
        Stream<String> plain =
                FlagTable.FLAGS.all().stream().filter(flag -> !flag.isShown()).map(Flag::name);
        return Stream.concat(nested, plain)
                .anyMatch(key -> Pattern.compile("(?i)(?<![-\\w])" + Pattern.quote(key) + "(?![-\\w])")
                        .matcher(line)
                        .find());
    }

    private void rejectMisspelledProtections() throws ConfigException {
        FlagValues given = new FlagValues(values, true);
        for (Map.Entry<String, Flag> each : misspelled.entrySet()) {
            String name = each.getValue().name();
            boolean isImplied = name.endsWith("client-cert-auth")
                    && given.isSet(name.replace("client-cert-auth", "trusted-ca-file"));
            if (!given.isChanged(each.getValue()) && !isImplied) {
                throw ConfigException.invalid("unknown key " + each.getKey() + " in " + file
                        + " would protect nothing; write " + name + " without indentation");
            }
        }
    }

    private void putAll(String prefix, List<NodeTuple> entries) throws ConfigException {
        for (NodeTuple each : entries) {
            put(prefix + document.typed(each.getKeyNode()).toLowerCase(Locale.ROOT), each.getValueNode());
        }
    }

    private void put(String key, Node value) throws ConfigException {
        boolean isSection = KEYS.keySet().stream().anyMatch(known -> known.startsWith(key + "."));
        String name = KEYS.getOrDefault(key, key);
        boolean isNull = value.getTag().equals(Tag.NULL);
        if (isNull || (value instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
            if (name.equals("root-password") && value instanceof ScalarNode scalar && scalar.isPlain()) {
                values.put(name, ""); // an error, unless another source has the password
            }
            return; // as if the key was not there
        }
        if (isSection && value instanceof MappingNode map) {
            putAll(key + ".", document.entriesOf(map));
        } else if (isSection) {
            throw document.malformed(key + " has no keys of its own, such as cert-file; write them indented below it");
        } else if (KEYS_WITHOUT_EFFECT.containsKey(key)) {
            warnings.add("the key " + key + " has no effect: " + KEYS_WITHOUT_EFFECT.get(key));
        } else if (FlagTable.FLAGS.contains(name)) {
            values.put(name, text(FlagTable.FLAGS.get(name), value));
        } else {
            onUnknown(key, value);
        }
    }

    /**
     * As in etcd, an unknown key is ignored, unless it asks for a protection. Guides often repeat the prefix of a flag
     * in a section for TLS, as in {@code peer-client-cert-auth}, which does no harm while that flag is set, too.
     */
    private void onUnknown(String key, Node value) throws ConfigException {
        String shown = key.replaceFirst("(?s)([:= ]).+", "$1..."); // a key can swallow its value
        // Earlier releases of etcd called the authorities ca-file.
        String last = key.substring(key.lastIndexOf('.') + 1).replaceFirst("^(peer-)?ca-file$", "$1trusted-ca-file");
        boolean isOff = FlagValues.parseBool(document.typed(value)).equals(Optional.of(false));
        boolean isOfPeers = key.startsWith("peer-transport-security.");
        Optional<Flag> meant =
                FlagTable.FLAGS.protectionSpelled(isOfPeers && !last.startsWith("peer") ? "peer-" + last : last);
        if (!isOff && meant.isPresent()) {
            misspelled.put(shown, meant.get());
        } else if (!isOff && (isOfPeers || key.startsWith("client-transport-security."))) {
            throw ConfigException.invalid(
                    "unknown key " + shown + " in " + file + " would protect nothing; correct it or remove it");
        }
        warnings.add(InvisibleCharacters.pointedOutIn("unknown key " + shown + " in " + file + " is ignored"));
    }

    private String text(Flag flag, Node value) throws ConfigException {
        if (value instanceof SequenceNode list) {
            return listText(flag, list);
        }
        String typed = document.typed(value);
        if (!(value instanceof ScalarNode scalar)) {
            return typed;
        }
        Object reading = document.valueOf(scalar);
        return switch (flag.resolved().kind()) {
            case BOOL, INT, SIZE, ANYTHING, ALIAS -> plain(reading);
            case DURATION -> plain(reading) + (reading instanceof Number ? "ns" : "");
            case CHOICE, URLS -> typed;
            case TEXT, LIST -> {
                if (COUNTS.contains(flag.resolved().name())) {
                    yield reading instanceof Number ? plain(reading) : typed;
                }
                yamlReadings.put(flag.name(), reading.toString());
                yield typed;
            }
        };
    }

    private String listText(Flag flag, SequenceNode list) throws ConfigException {
        List<String> items = new ArrayList<>();
        for (Node item : list.getValue()) {
            if (!(item instanceof ScalarNode scalar)) {
                if (flag.hasNoEffect() || SECRETS.contains(flag.name())) {
                    return document.typed(list);
                }
                throw document.malformed(flag.name() + " has a list or a map within its list, in line "
                        + ConfigDocument.lineOf(item) + "; put text with brackets or colons in quotes");
            }
            items.add(scalar.getValue());
        }
        return SECRETS.contains(flag.name()) && list.getFlowStyle() == FlowStyle.FLOW
                ? document.typed(list)
                : String.join(",", items);
    }

    /** Helm writes large whole numbers as in 8e+09. */
    private static String plain(Object value) {
        return value instanceof Double number && Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : value.toString();
    }
}
