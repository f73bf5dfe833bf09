package dev.binnacle.inspect.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** The keys of an {@code EncryptionConfiguration}, which the API server reads from the same file. */
public final class EncryptionKeys {
    private static final int SIZE_BYTES_MAX = 16 << 20;
    /** No keys: encrypted values stay closed. */
    public static final EncryptionKeys NONE = new EncryptionKeys();

    private static final int CBC_IV_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final int GCM_TAG_BITS = 128;
    private static final int SECRETBOX_NONCE_BYTES = 24;
    private static final int SECRETBOX_TAG_BYTES = 16;
    private static final int SECRETBOX_KEY_BYTES = 32;
    private static final byte[] CLOSED = {};

    /** Keys by provider and name. Resources may have different keys of one name. */
    private final Map<String, List<byte[]>> keys = new HashMap<>();

    private EncryptionKeys() {}

    /** Reads the configuration that {@code kube-apiserver --encryption-provider-config} has. */
    public static EncryptionKeys read(Path file) throws IOException {
        EncryptionKeys result = new EncryptionKeys();
        try {
            for (Object document : textOnlyYaml().loadAll(readText(file))) {
                for (Object resource : list(document, "resources")) {
                    list(resource, "providers").forEach(result::addProvider);
                }
            }
        } catch (YAMLException | IllegalArgumentException e) {
            // The messages of the parser quote the text, which has the keys.
            throw new IOException(file + " is not a valid EncryptionConfiguration: "
                    + (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                            ? "line " + (marked.getProblemMark().getLine() + 1) + " is not valid YAML"
                            : "it is not YAML, or a secret is not base64"));
        }
        if (result.isEmpty()) {
            throw new IOException(file + " has no keys: it must be an EncryptionConfiguration with a provider aescbc,"
                    + " aesgcm or secretbox");
        }
        return result;
    }

    private static String readText(Path file) throws IOException {
        if (Files.size(file) > SIZE_BYTES_MAX) {
            throw new IOException(file + " exceeds the limit of " + (SIZE_BYTES_MAX >> 20) + " MiB");
        }
        return Files.readString(file);
    }

    /** The name of a key counts as typed, also if it looks like a date or a number. */
    private static Yaml textOnlyYaml() {
        Resolver resolver = new Resolver() {
            @Override
            protected void addImplicitResolvers() {
                addImplicitResolver(Tag.MERGE, MERGE, "<");
            }
        };
        LoaderOptions options = new LoaderOptions();
        DumperOptions unused = new DumperOptions();
        return new Yaml(new SafeConstructor(options), new Representer(unused), unused, options, resolver);
    }

    private void addProvider(Object provider) {
        if (provider instanceof Map<?, ?> providers) {
            providers.forEach((name, settings) -> {
                for (Object key : list(settings, "keys")) {
                    if (key instanceof Map<?, ?> pair) {
                        byte[] secret = Base64.getMimeDecoder().decode(String.valueOf(pair.get("secret")));
                        keys.computeIfAbsent(name + ":" + pair.get("name"), id -> new ArrayList<>())
                                .add(secret);
                    }
                }
            });
        }
    }

    private static List<?> list(Object map, String name) {
        return map instanceof Map<?, ?> fields && fields.get(name) instanceof List<?> list ? list : List.of();
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    boolean has(String provider, String keyName) {
        return keys.containsKey(provider + ":" + keyName);
    }

    /** Returns the plain value; empty if no key opens it. */
    byte[] decrypt(byte[] etcdKey, EncryptedValue value) {
        for (byte[] secret : keys.getOrDefault(value.provider() + ":" + value.keyName(), List.of())) {
            try {
                return switch (value.provider()) {
                    case "aescbc" -> cbc(secret, value.data());
                    case "aesgcm" -> gcm(secret, value.data(), etcdKey);
                    case "secretbox" -> secretbox(secret, value.data());
                    default -> CLOSED;
                };
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                // Another resource may have another key of this name.
            }
        }
        return CLOSED;
    }

    private static byte[] cbc(byte[] secret, byte[] data) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"), new IvParameterSpec(data, 0, CBC_IV_BYTES));
        return cipher.doFinal(data, CBC_IV_BYTES, data.length - CBC_IV_BYTES);
    }

    private static byte[] gcm(byte[] secret, byte[] data, byte[] etcdKey) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        GCMParameterSpec nonce = new GCMParameterSpec(GCM_TAG_BITS, data, 0, GCM_NONCE_BYTES);
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"), nonce);
        cipher.updateAAD(etcdKey);
        return cipher.doFinal(data, GCM_NONCE_BYTES, data.length - GCM_NONCE_BYTES);
    }

    /**
     * NaCl's secretbox: {@code nonce | Poly1305 | XSalsa20}, where the first bytes of the key stream are the MAC's key.
     */
    private static byte[] secretbox(byte[] secret, byte[] data) throws GeneralSecurityException {
        int textOffset = SECRETBOX_NONCE_BYTES + SECRETBOX_TAG_BYTES;
        if (secret.length != SECRETBOX_KEY_BYTES || data.length < textOffset) {
            throw new GeneralSecurityException("wrong size");
        }
        XSalsa20Engine cipher = new XSalsa20Engine();
        byte[] nonce = Arrays.copyOf(data, SECRETBOX_NONCE_BYTES);
        cipher.init(false, new ParametersWithIV(new KeyParameter(secret), nonce));
        byte[] macKey = new byte[SECRETBOX_KEY_BYTES];
        cipher.processBytes(macKey, 0, macKey.length, macKey, 0);
        Poly1305 mac = new Poly1305();
        mac.init(new KeyParameter(macKey));
        mac.update(data, textOffset, data.length - textOffset);
        byte[] tag = new byte[SECRETBOX_TAG_BYTES];
        mac.doFinal(tag, 0);
        if (!Arrays.equals(tag, Arrays.copyOfRange(data, SECRETBOX_NONCE_BYTES, textOffset))) {
            throw new GeneralSecurityException("wrong key");
        }
        byte[] plain = new byte[data.length - textOffset];
        cipher.processBytes(data, textOffset, plain.length, plain, 0);
        return plain;
    }
}
