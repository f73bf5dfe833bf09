package dev.binnacle.datadir.migration;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.binnacle.store.storage.EtcdRecordCodec.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.LeaseCheckpoint;
import dev.binnacle.etcd.api.LeaseCheckpointRequest;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.etcd.datadir.DowngradeSetRequest;
import dev.binnacle.etcd.datadir.MemberAttributes;
import dev.binnacle.etcd.datadir.MemberAttributesSetRequest;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.V2Request;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Principal;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that no recorded data dir has at the end of its log. */
class RequestTranslatorTest {
    private static final String ATTRIBUTES = "{\"name\":\"m1\",\"clientURLs\":[\"http://127.0.0.1:1\"]}";

    private static Optional<Command> translate(RaftRequest.Builder request) throws IOException {
        return new RequestTranslator(new RequestTranslator.Settings(2, 4), 7).translate(1, request.build());
    }

    private static Optional<Command> translateV2(String method, String path, String value) throws IOException {
        return translate(RaftRequest.newBuilder()
                .setV2(V2Request.newBuilder().setMethod(method).setPath(path).setValue(copyFromUtf8(value))));
    }

    @Test
    void a_checkpoint_keeps_the_remaining_time_of_its_leases() throws IOException {
        var checkpoint = LeaseCheckpointRequest.newBuilder()
                .addCheckpoints(LeaseCheckpoint.newBuilder().setID(5).setRemainingTTL(30));

        assertThat(translate(RaftRequest.newBuilder().setLeaseCheckpoint(checkpoint)))
                .contains(new Command.LeaseCheckpoint(List.of(new Command.LeaseCheckpoint.Remaining(5, 30))));
    }

    @Test
    void a_revoked_permission_keeps_its_role_and_its_keys() throws IOException {
        var revoke = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole("reader")
                .setKey(copyFromUtf8("a"))
                .setRangeEnd(copyFromUtf8("c"));

        assertThat(translate(RaftRequest.newBuilder().setRoleRevokePermission(revoke)))
                .get()
                .usingRecursiveComparison()
                .isEqualTo(new AuthCommand.RevokePermission("reader", new KeyRange(text("a"), text("c"))));
    }

    @Test
    void of_the_v2_api_only_what_members_publish_and_the_version_have_an_effect() throws IOException {
        assertThat(translateV2("PUT", "/0/members/1f/attributes", ATTRIBUTES))
                .contains(new Command.ChangeMembers(
                        new MemberCommand.PublishMember(0x1f, "m1", List.of("http://127.0.0.1:1"))));
        assertThat(translateV2("PUT", "/0/version", "3.4.0")).contains(new Command.SetClusterVersion("3.4.0"));
        assertThat(translateV2("QGET", "/0/members/1f/attributes", ATTRIBUTES)).isEmpty();
        assertThat(translateV2("QGET", "/0/version", "3.4.0")).isEmpty();
        assertThat(translateV2("PUT", "/1/key", "value")).isEmpty();
    }

    @Test
    void a_member_publishes_its_name_and_its_client_urls() throws IOException {
        var publish = MemberAttributesSetRequest.newBuilder()
                .setMemberId(0x1f)
                .setAttributes(MemberAttributes.newBuilder().setName("m1").addClientUrls("http://127.0.0.1:1"));

        assertThat(translate(RaftRequest.newBuilder().setMemberAttributesSet(publish)))
                .contains(new Command.ChangeMembers(
                        new MemberCommand.PublishMember(0x1f, "m1", List.of("http://127.0.0.1:1"))));
    }

    @ParameterizedTest
    @CsvSource({"true, 3.6.0", "false, ''"})
    void only_an_enabled_downgrade_has_a_target(boolean isEnabled, String target) throws IOException {
        var downgrade = DowngradeSetRequest.newBuilder().setEnabled(isEnabled).setVersion("3.6.0");

        assertThat(translate(RaftRequest.newBuilder().setDowngradeSet(downgrade)))
                .contains(new Command.Authenticated(
                        new Principal(AuthUser.ROOT, 0), new Command.SetDowngradeTarget(target)));
    }

    private static byte[] storedPassword(String password, String hashedPassword) throws IOException {
        var change = AuthUserChangePasswordRequest.newBuilder()
                .setName("ann")
                .setPassword(password)
                .setHashedPassword(hashedPassword);
        Command command = translate(RaftRequest.newBuilder().setUserChangePassword(change))
                .orElseThrow();
        return ((AuthCommand.ChangePassword) command).password();
    }

    @Test
    void a_hash_in_the_log_is_kept_also_beside_its_password() throws IOException {
        assertThat(storedPassword("", "AQID")).containsExactly(1, 2, 3);
        assertThat(storedPassword("secret", "AQID")).containsExactly(1, 2, 3);
    }

    @Test
    void a_password_in_the_log_gets_the_same_hash_on_every_member() throws IOException {
        byte[] hash = storedPassword("secret", "");

        assertThat(PasswordHasher.matches(hash, "secret")).isTrue();
        assertThat(storedPassword("secret", "")).isEqualTo(hash);
    }
}
