package dev.binnacle.distribution;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.binnacle.config.EtcdVersion;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * The container image as an archive that {@code docker load}, {@code podman load} and {@code ctr images import} read.
 * It has one layer: the application, the C library and a shell of the target system. No registry is needed.
 */
final class ContainerImage {
    private static final String LAYER_TYPE = "application/vnd.oci.image.layer.v1.tar+gzip";
    private static final String CONFIG_TYPE = "application/vnd.oci.image.config.v1+json";
    private static final String MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json";
    private static final String INDEX_TYPE = "application/vnd.oci.image.index.v1+json";
    private static final List<String> PORTS = List.of("2379/tcp", "2380/tcp");
    private static final long HEALTH_INTERVAL_NS = 30_000_000_000L;
    private static final long HEALTH_TIMEOUT_NS = 5_000_000_000L;
    private static final int BUFFER_BYTES = 1 << 16;

    private final PackageInfo info;
    private final boolean isRoot;
    /** The contents of the archive by name. */
    private final Map<String, byte[]> files = new TreeMap<>();

    private ContainerImage(PackageInfo info, boolean isRoot) {
        this.info = info;
        this.isRoot = isRoot;
    }

    /** Writes an image that runs without root, and one for kubeadm, whose keys and data dir only root may read. */
    static void write(Path packages, ImageFileSystem fileSystem, PackageInfo info) throws IOException {
        Path layer = packages.resolve("layer.tar.gz");
        TarWriter.write(layer, info, fileSystem::addTo);
        new ContainerImage(info, true).write(packages, layer);
        new ContainerImage(info, false).write(packages, layer);
        Files.delete(layer);
    }

    private void write(Path packages, Path layer) throws IOException {
        String version = info.version() + (isRoot ? "" : "-nonroot");
        String layerDigest = digest(Files.newInputStream(layer));
        String contentDigest = digest(new GZIPInputStream(Files.newInputStream(layer), BUFFER_BYTES));

        Blob config = blob(json(json -> writeConfig(json, contentDigest)));
        Blob manifest = blob(json(json -> {
            json.writeNumberField("schemaVersion", 2);
            json.writeStringField("mediaType", MANIFEST_TYPE);
            json.writeFieldName("config");
            writeDescriptor(json, CONFIG_TYPE, config, Map.of());
            json.writeArrayFieldStart("layers");
            writeDescriptor(json, LAYER_TYPE, new Blob(layerDigest, Files.size(layer)), Map.of());
            json.writeEndArray();
        }));
        // kubeadm appends /etcd to the name of a repository, and reads the tag as the version of etcd.
        List<String> names = List.of(
                "localhost/binnacle/etcd:" + EtcdVersion.SERVER + "-" + version,
                "docker.io/library/binnacle:" + version);
        files.put("oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.UTF_8));
        files.put("index.json", json(json -> {
            json.writeNumberField("schemaVersion", 2);
            json.writeStringField("mediaType", INDEX_TYPE);
            json.writeArrayFieldStart("manifests");
            for (String name : names) {
                String tag = name.substring(name.lastIndexOf(':') + 1);
                writeDescriptor(
                        json,
                        MANIFEST_TYPE,
                        manifest,
                        Map.of("io.containerd.image.name", name, "org.opencontainers.image.ref.name", tag));
            }
            json.writeEndArray();
        }));
        files.put("manifest.json", dockerManifest(names, config, layerDigest));

        Path file = packages.resolve("binnacle-" + version + "-image-" + info.architecture() + ".tar");
        TarWriter.writeUncompressed(file, info, tar -> {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                tar.addBytes(each.getKey(), TarWriter.READABLE, each.getValue());
            }
            tar.addFile(blobPath(layerDigest), layer, TarWriter.READABLE);
        });
    }

    private record Blob(String digest, long sizeBytes) {}

    private Blob blob(byte[] content) throws IOException {
        String digest = digest(new ByteArrayInputStream(content));
        files.put(blobPath(digest), content);
        return new Blob(digest, content.length);
    }

    private static String blobPath(String digest) {
        return "blobs/sha256/" + digest;
    }

    private static void writeDescriptor(JsonGenerator json, String type, Blob blob, Map<String, String> annotations)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("mediaType", type);
        json.writeStringField("digest", "sha256:" + blob.digest());
        json.writeNumberField("size", blob.sizeBytes());
        if (!annotations.isEmpty()) {
            json.writeObjectFieldStart("annotations");
            for (Map.Entry<String, String> each : new TreeMap<>(annotations).entrySet()) {
                json.writeStringField(each.getKey(), each.getValue());
            }
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** The manifest of archives that {@code docker save} writes; older engines read only this one. */
    private static byte[] dockerManifest(List<String> names, Blob config, String layerDigest) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.writeStartArray();
            json.writeStartObject();
            json.writeStringField("Config", blobPath(config.digest()));
            writeStrings(
                    json,
                    "RepoTags",
                    names.stream()
                            .map(name -> name.replace("docker.io/library/", ""))
                            .toList());
            json.writeArrayFieldStart("Layers");
            json.writeString(blobPath(layerDigest));
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndArray();
        }
        return out.toByteArray();
    }

    private void writeConfig(JsonGenerator json, String contentDigest) throws IOException {
        json.writeStringField("created", info.fileTime().toString());
        json.writeStringField("architecture", info.architecture().toString());
        json.writeStringField("os", "linux");
        json.writeObjectFieldStart("config");
        if (!isRoot) {
            json.writeStringField("User", ImageFileSystem.USER_ID + ":" + ImageFileSystem.USER_ID);
        }
        // The working directory, the path, the command and the ports are those of etcd's image.
        json.writeStringField("WorkingDir", "/var/lib/etcd");
        writeStrings(json, "Env", List.of("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"));
        writeStrings(json, "Cmd", List.of("/usr/local/bin/etcd"));
        json.writeObjectFieldStart("ExposedPorts");
        for (String port : PORTS) {
            json.writeObjectFieldStart(port);
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeObjectFieldStart("Healthcheck");
        writeStrings(json, "Test", List.of("CMD", "/usr/local/bin/binnacle-health"));
        json.writeNumberField("Interval", HEALTH_INTERVAL_NS);
        json.writeNumberField("Timeout", HEALTH_TIMEOUT_NS);
        json.writeEndObject();
        json.writeObjectFieldStart("Labels");
        json.writeStringField("org.opencontainers.image.title", "binnacle");
        json.writeStringField("org.opencontainers.image.version", info.version());
        json.writeStringField("org.opencontainers.image.licenses", "Apache-2.0");
        json.writeEndObject();
        json.writeEndObject();
        json.writeObjectFieldStart("rootfs");
        json.writeStringField("type", "layers");
        writeStrings(json, "diff_ids", List.of("sha256:" + contentDigest));
        json.writeEndObject();
    }

    private static void writeStrings(JsonGenerator json, String name, List<String> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (String value : values) {
            json.writeString(value);
        }
        json.writeEndArray();
    }

    /** Writes the fields of an object. */
    @FunctionalInterface
    private interface Fields {
        void writeTo(JsonGenerator json) throws IOException;
    }

    private static byte[] json(Fields fields) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
        }
        return out.toByteArray();
    }

    private static String digest(InputStream content) throws IOException {
        try (DigestInputStream in = new DigestInputStream(
                new BufferedInputStream(content, BUFFER_BYTES), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
