package dev.binnacle.etcd.maintenance;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.DowngradeInfo;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.DowngradeRequest.DowngradeAction;
import dev.binnacle.etcd.api.DowngradeResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.store.command.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected responses are those of etcd 3.7.1 to the same requests. */
class DowngradeHandlerTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private DowngradeResponse requestDowngrade(DowngradeAction action, String version) {
        return server.maintenance()
                .downgrade(DowngradeRequest.newBuilder()
                        .setAction(action)
                        .setVersion(version)
                        .build());
    }

    private DowngradeInfo info() {
        return server.maintenance().status(StatusRequest.getDefaultInstance()).getDowngradeInfo();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6", "3.6.0", "3.6.5", "3.6.0-rc.1", "3.6.0+x", "03.06"})
    void one_minor_version_back_is_allowed(String version) {
        DowngradeResponse response = requestDowngrade(DowngradeAction.VALIDATE, version);

        assertThat(response.getVersion()).isEqualTo("3.7");
        assertThat(response.getHeader().getRevision()).isEqualTo(1);
        assertThat(info()).isEqualTo(DowngradeInfo.getDefaultInstance());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.7", "3.8", "2.6"})
    void no_other_version_is_allowed(String version) {
        String error = "INVALID_ARGUMENT: etcdserver: invalid downgrade target version";

        assertThat(errorOf(() -> requestDowngrade(DowngradeAction.VALIDATE, version)))
                .isEqualTo(error);
        assertThat(errorOf(() -> requestDowngrade(DowngradeAction.ENABLE, version)))
                .isEqualTo(error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "v3.6", "3.6.0.0", "abc", "3.6-rc", "3.6.", " 3.6", "3.6.x"})
    void a_malformed_version_is_refused(String version) {
        assertThat(errorOf(() -> requestDowngrade(DowngradeAction.VALIDATE, version)))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: wrong downgrade target version format");
    }

    @Test
    void a_downgrade_is_in_progress_until_it_is_cancelled() {
        assertThat(requestDowngrade(DowngradeAction.ENABLE, "3.6").getVersion()).isEqualTo("3.7");

        assertThat(info())
                .isEqualTo(DowngradeInfo.newBuilder()
                        .setEnabled(true)
                        .setTargetVersion("3.6.0")
                        .build());
        assertThat(errorOf(() -> requestDowngrade(DowngradeAction.ENABLE, "3.6")))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: cluster has a downgrade job in progress");

        assertThat(requestDowngrade(DowngradeAction.CANCEL, "").getVersion()).isEqualTo("3.7");
        assertThat(info()).isEqualTo(DowngradeInfo.getDefaultInstance());
        assertThat(requestDowngrade(DowngradeAction.CANCEL, "").getVersion()).isEqualTo("3.7");
    }

    @Test
    void a_cluster_without_a_version_cannot_be_downgraded() {
        server.member.applyNow(new Command.SetClusterVersion(""));

        assertThat(errorOf(() -> requestDowngrade(DowngradeAction.VALIDATE, "3.6")))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: cluster version not found during downgrade");
    }

    @Test
    void an_unknown_action_is_refused() {
        assertThat(errorOf(() -> server.maintenance()
                        .downgrade(
                                DowngradeRequest.newBuilder().setActionValue(9).build())))
                .isEqualTo("UNKNOWN: etcdserver: unknown method");
    }
}
