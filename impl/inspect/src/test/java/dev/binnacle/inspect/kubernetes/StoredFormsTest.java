package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Encodings, versions and managers as the API server stores them. */
class StoredFormsTest {
    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    private static JsonElement decode(byte[] value) {
        return StoredValue.of(new byte[0], value, EncryptionKeys.NONE).content();
    }

    @Test
    void byte_strings_of_cbor_are_texts_unless_a_tag_asks_for_base64() {
        String map = "\331\331\367\243" + "\104kind\106Widget" + "\104data\326\102hi" + "\101n\202\040\371\101\000";

        assertThat(decode(map.getBytes(ISO_8859_1))).isEqualTo(json("{kind: Widget, data: 'aGk=', n: [-1, 2.5]}"));
        assertThat(StoredValue.of(new byte[0], map.substring(0, 12).getBytes(ISO_8859_1), EncryptionKeys.NONE)
                        .format())
                .isEqualTo(StoredValue.Format.BINARY);
    }

    @Test
    void a_secret_that_is_stored_as_yaml_is_known_as_one() {
        JsonElement secret = decode("apiVersion: v1\ndata:\n  a: c2VjcmV0\nkind: Secret\n".getBytes(UTF_8));

        assertThat(SecretHider.hide(secret, null).toString()).contains("hidden").doesNotContain("c2VjcmV0");
    }

    @Test
    void the_name_of_a_key_of_k3s_includes_its_time() {
        assertThat(decode("k8s:enc:aescbc:v1:aescbckey-2026-03-04T05:06:07Z:a:b".getBytes(UTF_8))
                        .getAsString())
                .contains("key 'aescbckey-2026-03-04T05:06:07Z'");
    }

    @Test
    void the_manifest_of_a_definition_has_the_version_that_is_served() {
        JsonObject stored = json("""
                {apiVersion: 'apiextensions.k8s.io/v1beta1', kind: CustomResourceDefinition, spec: {
                  version: a, versions: [{name: a}, {name: b}], preserveUnknownFields: false,
                  validation: {openAPIV3Schema: {}}, additionalPrinterColumns: [{JSONPath: '.x'}],
                  conversion: {webhookClientConfig: {url: u}, conversionReviewVersions: [v1]}}}""");

        assertThat(Manifest.of(stored)).isEqualTo(json("""
                {apiVersion: 'apiextensions.k8s.io/v1', kind: CustomResourceDefinition, spec: {
                  versions: [{name: a, schema: {openAPIV3Schema: {}}, additionalPrinterColumns: [{jsonPath: '.x'}]},
                             {name: b, schema: {openAPIV3Schema: {}}, additionalPrinterColumns: [{jsonPath: '.x'}]}],
                  conversion: {webhook: {clientConfig: {url: u}, conversionReviewVersions: [v1]}}}}"""));
    }

    @Test
    void the_manifest_of_an_old_ingress_has_the_backends_of_the_served_version() {
        JsonObject stored = json("""
                {apiVersion: 'extensions/v1beta1', kind: Ingress, spec: {
                  backend: {serviceName: a, servicePort: 80},
                  rules: [{http: {paths: [{backend: {serviceName: b, servicePort: web}}]}}]}}""");

        assertThat(Manifest.of(stored)).isEqualTo(json("""
                {apiVersion: 'networking.k8s.io/v1', kind: Ingress, spec: {
                  defaultBackend: {service: {name: a, port: {number: 80}}},
                  rules: [{http: {paths: [
                    {pathType: ImplementationSpecific, backend: {service: {name: b, port: {name: web}}}}]}}]}}"""));
    }

    /** By default, Kubernetes 1.38 serves none of these versions, although it still stores the first three. */
    @ParameterizedTest
    @CsvSource({
        "certificates.k8s.io, v1beta1, ClusterTrustBundle",
        "storagemigration.k8s.io, v1beta1, StorageVersionMigration",
        "resource.k8s.io, v1beta2, DeviceTaintRule",
        "resource.k8s.io, v1beta2, ResourceClaimTemplate",
        "resource.k8s.io, v1beta1, DeviceClass",
        "admissionregistration.k8s.io, v1beta1, MutatingAdmissionPolicy",
        "networking.k8s.io, v1beta1, ServiceCIDR",
        "networking.k8s.io, v1beta1, IPAddress",
        "storage.k8s.io, v1beta1, VolumeAttributesClass"
    })
    void the_manifest_of_a_kind_that_has_left_its_beta_version_has_v1(String group, String version, String kind) {
        JsonObject stored = json("{apiVersion: '%s/%s', kind: %s}".formatted(group, version, kind));

        assertThat(Manifest.of(stored).get("apiVersion").getAsString()).isEqualTo(group + "/v1");
    }

    /** Both managers have written within the same second. */
    private static JsonObject managed(String data, String ofController, String ofKubectl) {
        return json("""
                {data: {%s}, metadata: {managedFields: [
                  {manager: controller, time: t, fieldsV1: {'f:data': {%s}}},
                  {manager: kubectl, time: t, fieldsV1: {'f:data': {%s}}}]}}
                """.formatted(data, ofController, ofKubectl));
    }

    @Test
    void of_two_managers_with_the_same_time_the_writer_is_the_one_whose_fields_changed() {
        JsonObject before = managed("a: 1, b: 1, c: 1", "'f:a': {}", "'f:b': {}, 'f:c': {}");
        JsonObject ownFieldChanged = managed("a: 2, b: 1, c: 1", "'f:a': {}", "'f:b': {}, 'f:c': {}");
        JsonObject fieldTakenOver = managed("a: 1, b: 2, c: 1", "'f:a': {}, 'f:b': {}", "'f:c': {}");
        JsonObject fieldRemoved = managed("a: 1, b: 1", "'f:a': {}", "'f:b': {}");

        assertThat(FieldManagers.writerOf(before, ownFieldChanged)).isEqualTo("controller");
        assertThat(FieldManagers.writerOf(before, fieldTakenOver)).isEqualTo("controller");
        assertThat(FieldManagers.writerOf(before, fieldRemoved)).isEmpty();
        assertThat(FieldManagers.writerOf(new JsonObject(), before)).isEqualTo("controller or kubectl");
    }
}
