package dev.binnacle.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamespaceViewTest {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final List<String> RESTORED = List.of(
            NAMESPACE,
            "/registry/secrets/shop/token",
            "/registry/persistentvolumeclaims/shop/data",
            "/registry/a.test/widgets/shop/one",
            "/registry/deployments/shop/web",
            "/registry/resourcequotas/shop/limit");
    private static final String OF_DEPLOYMENT = ",\"ownerReferences\":[{\"uid\":\"web\",\"controller\":true}]";

    @TempDir
    Path directory;

    private final StateFixture state = new StateFixture();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private void put(String key, String kind, String moreMetadata) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        state.put(key, """
                {"apiVersion":"v1","kind":"%s",
                 "metadata":{"name":"%s","uid":"%s"%s}}""".formatted(kind, name, name, moreMetadata));
    }

    /** Its deletion begins at revision 14. */
    private void createAndDeleteNamespace() {
        put(NAMESPACE, "Namespace", "");
        put("/registry/resourcequotas/shop/limit", "ResourceQuota", "");
        put("/registry/deployments/shop/web", "Deployment", "");
        put("/registry/replicasets/shop/web-1", "ReplicaSet", OF_DEPLOYMENT);
        put("/registry/persistentvolumeclaims/shop/data", "PersistentVolumeClaim", OF_DEPLOYMENT);
        put("/registry/a.test/widgets/shop/one", "Widget", "");
        put("/registry/secrets/shop/token", "Secret", "");
        put("/registry/serviceaccounts/shop/default", "ServiceAccount", "");
        put("/registry/events/shop/started", "Event", "");
        put("/registry/configmaps/shop-2/shop", "ConfigMap", "");
        put("/registry/configmaps/shop/obsolete", "ConfigMap", "");
        state.delete("/registry/configmaps/shop/obsolete");
        put(NAMESPACE, "Namespace", ",\"deletionTimestamp\":\"2026-02-03T04:00:00Z\"");
        RESTORED.subList(1, RESTORED.size()).forEach(state::delete);
        state.delete(NAMESPACE);
    }

    private int run(String... options) throws IOException {
        String file = state.write(directory.resolve("backup.db")).toString();
        String[] arguments = Stream.concat(Stream.of("inspect", file, "--namespace", "shop"), Stream.of(options))
                .toArray(String[]::new);
        return Main.run(arguments, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    private List<String> printedKeys() {
        return out.toString(UTF_8)
                .lines()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.split(" ", -1)[1])
                .toList();
    }

    @Test
    void it_prints_what_existed_when_the_deletion_began_and_no_controller_creates() throws IOException {
        createAndDeleteNamespace();

        assertThat(run("--show-secrets")).isZero();

        assertThat(printedKeys()).isEqualTo(RESTORED);
        assertThat(err.toString(UTF_8)).startsWith("6 objects of namespace shop at revision 13;");
    }

    @Test
    void it_prints_nothing_if_a_secret_would_be_missing() throws IOException {
        createAndDeleteNamespace();

        assertThat(run()).isNotZero();

        assertThat(out.size()).isZero();
        assertThat(err.toString(UTF_8)).contains("add --show-secrets");
    }

    @Test
    void it_prints_nothing_if_a_compaction_has_removed_some_objects() throws IOException {
        createAndDeleteNamespace();
        state.compact(16);

        assertThat(run("--show-secrets")).isNotZero();

        assertThat(out.size()).isZero();
        assertThat(err.toString(UTF_8)).contains("are compacted: use a backup from before its deletion");
    }

    @Test
    void of_a_namespace_that_was_created_again_it_names_the_revision_of_the_old_one() throws IOException {
        createAndDeleteNamespace();
        put(NAMESPACE, "Namespace", "");

        assertThat(run("--show-secrets")).isZero();

        assertThat(err.toString(UTF_8)).contains("'--at 13' prints the objects that it had before");
    }
}
