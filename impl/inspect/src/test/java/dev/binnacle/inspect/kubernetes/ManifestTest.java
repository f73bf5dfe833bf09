package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ManifestTest {
    private static String manifest(String json) {
        return YamlText.of(Manifest.of(object(json)));
    }

    private static JsonObject object(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }

    @Test
    void what_the_api_server_sets_is_removed() {
        String stored = """
                {"apiVersion": "apps/v1", "kind": "Deployment",
                 "metadata": {"name": "web", "namespace": "shop", "uid": "1", "generation": 3, "resourceVersion": "9",
                   "creationTimestamp": "2026-01-01T00:00:00Z", "deletionTimestamp": "2026-01-02T00:00:00Z",
                   "annotations": {"deployment.kubernetes.io/revision": "3"}, "labels": {"app": "web"},
                   "ownerReferences": [{"uid": "2"}], "finalizers": ["foregroundDeletion"], "managedFields": []},
                 "spec": {"replicas": 0, "template": {"metadata": {"creationTimestamp": null}}},
                 "status": {"replicas": 2}}""";

        assertThat(manifest(stored)).isEqualTo("""
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  labels:
                    app: web
                  name: web
                  namespace: shop
                spec:
                  replicas: 0
                  template:
                    metadata: {}
                """);
    }

    @Test
    void a_job_gets_a_new_selector() {
        String stored = """
                {"apiVersion": "batch/v1", "kind": "Job",
                 "metadata": {"name": "once", "labels": {"controller-uid": "7"}},
                 "spec": {"selector": {"matchLabels": {"batch.kubernetes.io/controller-uid": "7"}},
                   "template": {"metadata": {"labels": {"batch.kubernetes.io/controller-uid": "7",
                 "app": "once"}}}}}""";

        assertThat(manifest(stored)).isEqualTo("""
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: once
                spec:
                  template:
                    metadata:
                      labels:
                        app: once
                """);
    }

    @Test
    void text_that_looks_like_another_type_is_quoted() {
        JsonObject values = object("""
                {"a": "1e3", "b": "yes", "c": "010", "d": "12:30", "e": "0x1f", "f": "10.0.0.1",
                 "g": "1.20", "h": "null",
                 "i": "two\\nlines", "j": "", "on": "web-1", "k": "2026-01-01", "l": "~", "m": "1_000", "n": ".5"}""");

        assertThat(YamlText.of(values)).isEqualTo("""
                a: "1e3"
                b: "yes"
                c: "010"
                d: "12:30"
                e: "0x1f"
                f: 10.0.0.1
                g: "1.20"
                h: "null"
                i: |-
                  two
                  lines
                j: ""
                k: "2026-01-01"
                l: "~"
                m: "1_000"
                "n": ".5"
                "on": web-1
                """);
    }

    @Test
    void differences_name_list_elements_and_leave_out_bookkeeping() {
        JsonObject before = object("""
                {"metadata": {"resourceVersion": "1"},
                 "spec": {"containers": [{"name": "a", "image": "x:1"}, {"name": "b"}]}}""");
        JsonObject after = object("""
                {"metadata": {"resourceVersion": "2"},
                 "spec": {"containers": [{"name": "a", "image": "x:2"}], "paused": true}}""");

        assertThat(ObjectDiff.lines(before, after))
                .containsExactly(
                        "~ spec.containers[a].image: \"x:1\" -> \"x:2\"",
                        "- spec.containers[b]: {\"name\":\"b\"}",
                        "+ spec.paused: true");
    }

    @Test
    void values_of_secrets_are_hidden_but_their_changes_are_not() {
        String secret = """
                {"kind": "Secret",
                 "metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": "password"}},
                 "data": {"token": "%s"}}""";
        JsonObject before = object(secret.formatted(base64("old secret")));
        JsonObject after = object(secret.formatted(base64("new secret")));

        assertThat(SecretHider.hide(after, before).toString())
                .contains("\"<hidden: about 12 bytes, changed>\"")
                .doesNotContain("password", base64("new secret"));
        assertThat(SecretHider.hide(after, after).toString()).contains("\"<hidden: about 12 bytes>\"");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void an_unknown_kind_shows_its_metadata_and_its_field_numbers() {
        // runtime.Unknown{TypeMeta{"example.com/v9", "New"}, raw: {1: ObjectMeta{name: "a"}, 2: {1: "text", 2: 5}}}
        byte[] stored = "k8s\0\n\025\n\016example.com/v9\022\003New\022\017\n\003\n\001a\022\010\n\004text\020\005"
                .getBytes(UTF_8);

        assertThat(StoredValue.of(new byte[0], stored, EncryptionKeys.NONE).content())
                .isEqualTo(object("""
                        {"apiVersion": "example.com/v9", "kind": "New",
                         "metadata": {"name": "a"}, "#2": {"#1": "text", "#2": 5}}"""));
    }

    @Test
    void no_copy_of_a_secret_value_is_shown_wherever_a_tool_has_put_it() {
        String secret = """
                {"kind": "Secret", "type": "Opaque", "data": {"token": "m4rker"}, "#7": "m4rker",
                 "metadata": {"name": "db", "annotations":
                    {"any.tool/original": "m4rker", "meta.helm.sh/release-name": "shop"}}}""";
        String bundle = """
                {"kind": "Bundle", "metadata": {"annotations": {"copy": "m4rker"}},
                 "spec": {"manifests": [%s], "reference": {"kind": "Secret", "name": "other"}}}""".formatted(secret);

        assertThat(SecretHider.hide(object(secret), null).toString())
                .contains("any.tool/original", "shop", "db", "Opaque", "token")
                .doesNotContain("m4rker");
        assertThat(SecretHider.hide(object(bundle), null).toString())
                .contains("\"other\"")
                .doesNotContain("m4rker");
    }

    @Test
    void a_value_at_the_key_of_a_secret_is_hidden_although_it_cannot_be_read() {
        StoredValue damaged = StoredValue.of(new byte[0], "{\"data\": \"m4rker".getBytes(UTF_8), EncryptionKeys.NONE);

        assertThat(SecretHider.hideIfUnreadable("/registry/secrets/shop/db", damaged)
                        .content()
                        .toString())
                .doesNotContain("m4rker");
        assertThat(SecretHider.hideIfUnreadable("/secrets/of/my/program", damaged))
                .isSameAs(damaged);
    }
}
