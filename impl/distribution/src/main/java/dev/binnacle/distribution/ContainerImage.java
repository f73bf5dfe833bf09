package dev.binnacle.distribution;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.binnacle.config.EtcdVersion;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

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
    private static final int SCHEMA_VERSION = 2;
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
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

        Blob config = blob(json(config(contentDigest)));
        Blob manifest = blob(json(new Manifest(
                SCHEMA_VERSION,
                MANIFEST_TYPE,
                config.describe(CONFIG_TYPE, null),
                List.of(new Blob(layerDigest, Files.size(layer)).describe(LAYER_TYPE, null)))));
        // kubeadm appends /etcd to the name of a repository, and reads the tag as the version of etcd.
        List<String> names = List.of(
                "localhost/binnacle/etcd:" + EtcdVersion.SERVER + "-" + version,
                "docker.io/library/binnacle:" + version);
        files.put("oci-layout", json(Map.of("imageLayoutVersion", "1.0.0")));
        List<Descriptor> manifests = names.stream()
                .map(name -> manifest.describe(MANIFEST_TYPE, annotationsOf(name)))
                .toList();
        files.put("index.json", json(new Index(SCHEMA_VERSION, INDEX_TYPE, manifests)));
        files.put("manifest.json", json(List.of(dockerManifest(names, config, layerDigest))));

        Path file = packages.resolve("binnacle-" + version + "-image-" + info.architecture() + ".tar");
        TarWriter.writeUncompressed(file, info, tar -> {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                tar.addBytes(each.getKey(), TarWriter.READABLE, each.getValue());
            }
            tar.addFile(blobPath(layerDigest), layer, TarWriter.READABLE);
        });
    }

    private record Blob(String digest, long sizeBytes) {
        Descriptor describe(String mediaType, @Nullable Map<String, String> annotations) {
            return new Descriptor(mediaType, "sha256:" + digest, sizeBytes, annotations);
        }
    }

    private record Descriptor(
            String mediaType,
            String digest,
            long size,
            @Nullable Map<String, String> annotations) {}

    private record Manifest(int schemaVersion, String mediaType, Descriptor config, List<Descriptor> layers) {}

    private record Index(int schemaVersion, String mediaType, List<Descriptor> manifests) {}

    private Blob blob(byte[] content) throws IOException {
        String digest = digest(new ByteArrayInputStream(content));
        files.put(blobPath(digest), content);
        return new Blob(digest, content.length);
    }

    private static String blobPath(String digest) {
        return "blobs/sha256/" + digest;
    }

    private static Map<String, String> annotationsOf(String name) {
        String tag = name.substring(name.lastIndexOf(':') + 1);
        return new TreeMap<>(Map.of("io.containerd.image.name", name, "org.opencontainers.image.ref.name", tag));
    }

    /** The manifest of archives that {@code docker save} writes; older engines read only this one. */
    private static Map<String, Object> dockerManifest(List<String> names, Blob config, String layerDigest) {
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("Config", blobPath(config.digest()));
        manifest.put(
                "RepoTags",
                names.stream()
                        .map(name -> name.replace("docker.io/library/", ""))
                        .toList());
        manifest.put("Layers", List.of(blobPath(layerDigest)));
        return manifest;
    }

    private Map<String, Object> config(String contentDigest) {
        Map<String, Object> rootfs = new LinkedHashMap<>();
        rootfs.put("type", "layers");
        rootfs.put("diff_ids", List.of("sha256:" + contentDigest));
        Map<String, Object> config = new LinkedHashMap<>();
        config.put("created", info.fileTime().toString());
        config.put("architecture", info.architecture().toString());
        config.put("os", "linux");
        config.put("config", container());
        config.put("rootfs", rootfs);
        return config;
    }

    private Map<String, Object> container() {
        Map<String, Object> ports = new LinkedHashMap<>();
        PORTS.forEach(port -> ports.put(port, Map.of()));
        Map<String, Object> health = new LinkedHashMap<>();
        health.put("Test", List.of("CMD", "/usr/local/bin/binnacle-health"));
        health.put("Interval", HEALTH_INTERVAL_NS);
        health.put("Timeout", HEALTH_TIMEOUT_NS);
        Map<String, Object> labels = new LinkedHashMap<>();
        labels.put("org.opencontainers.image.title", "binnacle");
        labels.put("org.opencontainers.image.version", info.version());
        labels.put("org.opencontainers.image.licenses", "Apache-2.0");

        Map<String, Object> container = new LinkedHashMap<>();
        if (!isRoot) {
            container.put("User", ImageFileSystem.USER_ID + ":" + ImageFileSystem.USER_ID);
        }
        // The working directory, the path, the command and the ports are those of etcd's image.
        container.put("WorkingDir", "/var/lib/etcd");
        container.put("Env", List.of("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"));
        container.put("Cmd", List.of("/usr/local/bin/etcd"));
        container.put("ExposedPorts", ports);
        container.put("Healthcheck", health);
        container.put("Labels", labels);
        return container;
    }

    private static byte[] json(Object value) {
        return GSON.toJson(value).getBytes(StandardCharsets.UTF_8);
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
