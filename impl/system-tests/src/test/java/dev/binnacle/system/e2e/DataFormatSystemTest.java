package dev.binnacle.system.e2e;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data dir of format version 1, which a killed member has left. It contains 50 keys below {@code /registry/}
 * and a few others, a compaction at revision 900, a lease, and the users root and ann with authentication enabled.
 */
@Tag("full")
class DataFormatSystemTest {
    private static final String DATA_DIR = "data-dir-v1.zip";
    private static final long NEWEST_REVISION = 1007;
    private static final int HASH = 586204;
    private static final long LEASE = 0x5e7638b460a18e9bL;

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void a_data_dir_of_version_1_opens_with_all_its_data() throws IOException {
        unpack(DATA_DIR, directory);
        int clientPort = FreePort.next();
        String clientUrl = "http://127.0.0.1:" + clientPort;
        RunningServer member = TestCluster.LAUNCHER.launch(List.of(
                "--name=m1",
                "--data-dir=" + directory,
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=http://127.0.0.1:" + FreePort.next()));
        try (EtcdClient client = new EtcdClient(clientPort)) {
            member.awaitReady();
            Metadata root = login(client);

            assertThat(value(client, root, "/registry/pods/a")).isEqualTo("v2");
            assertThat(value(client, root, "after")).isEqualTo("compaction");
            assertThat(value(client, root, "leased")).isEqualTo("yes");
            assertThat(get(client, root, "gone").getKvsCount()).isZero();
            assertThat(get(client, root, "gone").getHeader().getRevision()).isEqualTo(NEWEST_REVISION);
            assertThat(hash(client, root)).isEqualTo(HASH);
            assertThat(LeaseGrpc.newBlockingStub(client.channel())
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(root))
                            .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                    .setID(LEASE)
                                    .setKeys(true)
                                    .build())
                            .getKeysList())
                    .containsExactly(copyFromUtf8("leased"));
            long revision = kv(client, root)
                    .put(PutRequest.newBuilder().setKey(copyFromUtf8("new")).build())
                    .getHeader()
                    .getRevision();
            assertThat(revision).isEqualTo(NEWEST_REVISION + 1);
        } finally {
            member.kill();
        }
    }

    private static Metadata login(EtcdClient client) {
        Metadata headers = new Metadata();
        String token = AuthGrpc.newBlockingStub(client.channel())
                .authenticate(AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("root")
                        .build())
                .getToken();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return headers;
    }

    private static KVGrpc.KVBlockingStub kv(EtcdClient client, Metadata headers) {
        return client.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static RangeResponse get(EtcdClient client, Metadata headers, String key) {
        return kv(client, headers)
                .range(RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build());
    }

    private static String value(EtcdClient client, Metadata headers, String key) {
        return get(client, headers, key).getKvs(0).getValue().toStringUtf8();
    }

    private static int hash(EtcdClient client, Metadata headers) {
        return MaintenanceGrpc.newBlockingStub(client.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .hashKV(HashKVRequest.newBuilder().setRevision(NEWEST_REVISION).build())
                .getHash();
    }

    static void unpack(String fixture, Path target) throws IOException {
        try (InputStream file = Objects.requireNonNull(DataFormatSystemTest.class.getResourceAsStream(fixture));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = target.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(Objects.requireNonNull(path.getParent()));
                    Files.copy(zip, path);
                }
            }
        }
    }
}
