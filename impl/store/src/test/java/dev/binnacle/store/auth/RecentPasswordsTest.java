package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which hashes of passwords a member remembers. */
class RecentPasswordsTest {
    private final AuthStore auth = new AuthStore(new MemoryBackend());

    private void apply(AuthCommand command) {
        assertThat(auth.apply(1, command)).isEqualTo(new Result.Done());
    }

    private void add(String user, String hash) {
        apply(new AuthCommand.AddUser(user, bytes(hash), false));
    }

    private void change(String user, String hash) {
        apply(new AuthCommand.ChangePassword(user, bytes(hash)));
    }

    private List<String> recentOf(String user) {
        return auth.state().recentPasswords(user).stream()
                .map(hash -> new String(hash, ISO_8859_1))
                .toList();
    }

    @Test
    void only_the_current_password_and_the_one_before_it_are_remembered() {
        add("ann", "first");
        assertThat(recentOf("ann")).containsExactly("first");

        change("ann", "second");
        change("ann", "third");

        assertThat(recentOf("ann")).containsExactly("third", "second");
    }

    @Test
    void a_deleted_user_leaves_its_last_password_whatever_happens_to_others() {
        add("ann", "first");
        change("ann", "second");
        apply(new AuthCommand.DeleteUser("ann"));

        add("bob", "old");
        change("bob", "new");

        assertThat(recentOf("ann")).containsExactly("second");
        assertThat(recentOf("bob")).containsExactly("new", "old");
        assertThat(recentOf("nobody")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"999, 1", "1000, 0"})
    void the_latest_thousand_former_users_are_remembered(int laterCount, int rememberedCount) {
        AuthSnapshot state = new AuthSnapshot(false, 1, Map.of(), Map.of(), List.of());

        for (int number = 0; number <= laterCount; number++) {
            state = state.withFormer(new AuthUser("user" + number, bytes("hash"), false, List.of()));
        }

        assertThat(state.recentPasswords("user0")).hasSize(rememberedCount);
    }

    @Test
    void the_id_of_a_password_counts_until_the_password_is_changed_or_its_user_deleted() {
        add("ann", "first");
        String first = auth.state().passwordId("ann");
        assertThat(auth.state().hasPassword("ann", first)).isTrue();

        change("ann", "second");
        String second = auth.state().passwordId("ann");
        assertThat(auth.state().hasPassword("ann", first)).isFalse();
        assertThat(auth.state().hasPassword("ann", second)).isTrue();

        apply(new AuthCommand.DeleteUser("ann"));
        assertThat(auth.state().hasPassword("ann", second)).isFalse();
        assertThat(auth.state().passwordId("ann")).isEmpty();
    }
}
