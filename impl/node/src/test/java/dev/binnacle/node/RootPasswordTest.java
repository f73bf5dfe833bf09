package dev.binnacle.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.node.fake.MemberFlags;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RootPasswordTest {
    private static final String[] FLAGS = {"root-password=open-sesame", "bcrypt-cost=4"};
    private static final Command SET_VERSION = new Command.SetClusterVersion("3.7.0");
    private static final Command ADD_ROOT = new AuthCommand.AddUser("root", new byte[] {1}, false);
    private static final Command GRANT_ROOT = new AuthCommand.GrantRole("root", "root");
    private static final int STEP_COUNT_MAX = 9;

    @RegisterExtension
    final LogLines log = new LogLines(RootPassword.class);

    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
    private final RootPassword password = passwordOf(1, FLAGS);

    private static RootPassword passwordOf(long seed, String... flags) {
        return new RootPassword(MemberFlags.configOfFirst(flags).auth(), new Random(seed));
    }

    private void apply(Command... commands) {
        Stream.of(commands).forEach(command -> store.apply(store.appliedIndex() + 1, 1, command));
    }

    /** Returns the kinds of the commands that it has taken. */
    private List<String> protect() {
        List<String> steps = new ArrayList<>();
        while (password.isDue(store.view()) && steps.size() < STEP_COUNT_MAX) {
            assertThat(password.allowsServing(store.view())).isFalse();
            Command command = password.nextCommand(store.authState());
            steps.add(command.getClass().getSimpleName());
            apply(command);
        }
        return steps;
    }

    private byte[] hashOfRoot() {
        return requireNonNull(store.authState().user("root")).password();
    }

    private List<String> reportTwice(RootPassword reporter) {
        reporter.report(store.view());
        reporter.report(store.view());
        return log.take();
    }

    @Test
    void a_new_cluster_may_serve_only_once_root_has_the_password_and_logins_are_required() {
        assertThat(protect()).containsExactly("AddUser", "AddRole", "GrantRole", "Enable");

        assertThat(PasswordHasher.matches(hashOfRoot(), "open-sesame")).isTrue();
        assertThat(password.allowsServing(store.view())).isTrue();
    }

    @Test
    void a_root_user_of_restored_data_without_logins_is_replaced() {
        apply(ADD_ROOT, new AuthCommand.AddRole("root"), GRANT_ROOT);

        assertThat(protect()).containsExactly("DeleteUser", "AddUser", "GrantRole", "Enable");
        assertThat(PasswordHasher.matches(hashOfRoot(), "open-sesame")).isTrue();
    }

    @Test
    void a_new_leader_begins_again_with_a_salt_of_its_own() {
        apply(passwordOf(2, FLAGS).nextCommand(store.authState()));

        assertThat(protect()).containsExactly("DeleteUser", "AddUser", "AddRole", "GrantRole", "Enable");
    }

    @Test
    void restored_data_that_needs_a_login_keeps_its_password() {
        apply(ADD_ROOT, GRANT_ROOT, new AuthCommand.Enable());

        assertThat(protect()).isEmpty();
        assertThat(password.allowsServing(store.view())).isTrue();
        assertThat(reportTwice(password)).isEmpty();
    }

    @Test
    void a_cluster_that_began_without_logins_is_left_alone_and_not_served_which_is_said_once() {
        assertThat(reportTwice(password)).as("while the cluster is new").isEmpty();

        apply(SET_VERSION);

        assertThat(protect()).isEmpty();
        assertThat(password.allowsServing(store.view())).isFalse();
        assertThat(reportTwice(password)).singleElement().asString().startsWith("ERROR this member serves no clients");
    }

    @Test
    void a_user_root_without_its_role_does_not_open_such_a_cluster() {
        apply(SET_VERSION, ADD_ROOT);

        assertThat(password.allowsServing(store.view())).isFalse();
    }

    @Test
    void a_cluster_whose_root_has_turned_logins_off_is_served_with_one_warning() {
        protect();
        apply(store.authState().asRoot(SET_VERSION), store.authState().asRoot(new AuthCommand.Disable()));

        assertThat(password.allowsServing(store.view())).isTrue();
        assertThat(reportTwice(password))
                .singleElement()
                .asString()
                .startsWith("WARN root has turned authentication off");
    }

    @Test
    void without_the_setting_nothing_is_due_refused_or_reported() {
        RootPassword none = passwordOf(1);
        assertThat(none.isDue(store.view())).isFalse();

        apply(SET_VERSION);

        assertThat(none.allowsServing(store.view())).isTrue();
        assertThat(reportTwice(none)).isEmpty();
    }

    @Test
    void a_member_that_founds_a_cluster_with_the_setting_requires_logins_when_it_is_ready() {
        StartedMember member = StartedMember.alone(FLAGS);

        member.clock.advanceMs(1_000);

        assertThat(member.events).contains("ready");
        assertThat(member.environment.member().view().authState().isEnabled()).isTrue();
    }
}
