package dev.binnacle.inspect.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesKeyTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            /registry/pods/shop/web-1, pods, shop, web-1
            /registry/services/specs/shop/web, services, shop, web
            /registry/services/endpoints/shop/web, endpoints, shop, web
            /registry/minions/node.example.com, nodes, '', node.example.com
            /registry/example.com/widgets/shop/a, widgets.example.com, shop, a
            /registry/apiextensions.kubernetes.io/example.com/widgets/shop/a, widgets.example.com, shop, a
            /registry/apiregistration.k8s.io/apiservices/v1.apps, apiservices.apiregistration.k8s.io, '', v1.apps
            /app/settings/colour, app, settings, colour
            plain, '', '', plain
            """)
    void a_key_has_a_resource_a_namespace_and_a_name(String key, String resource, String namespace, String name) {
        assertThat(KubernetesKey.of(key)).isEqualTo(new KubernetesKey(resource, namespace, name));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /registry/deployments/shop/web, deployment/web, true
            /registry/deployments/shop/web, deploy/shop/web, true
            /registry/deployments/shop/web, deployments.apps/web, true
            /registry/deployments/shop/web, deployment/other/web, false
            /registry/deployments/shop/web, pod/web, false
            /registry/networkpolicies/shop/web, networkpolicy/web, true
            /registry/ingress/shop/web, ingress/web, true
            /registry/example.com/widgets/shop/web, widget/web, true
            """)
    void objects_are_named_as_in_kubectl(String key, String text, boolean isCalled) {
        assertThat(KubernetesKey.of(key).isCalled(text)).isEqualTo(isCalled);
    }
}
