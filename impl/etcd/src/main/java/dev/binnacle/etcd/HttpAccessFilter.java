package dev.binnacle.etcd;

import dev.binnacle.etcd.ServerConfig.HttpAccess;
import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import java.util.Set;

/** Checks the host and origin of plain HTTP requests before a service handles them. */
record HttpAccessFilter(HttpAccess policy, HttpService service) implements HttpService {
    private static final String ANY = "*";

    @Override
    public void serve(HttpRequest request, HttpExchange exchange) {
        if (!request.client().isSecure() && !policy.hosts().isEmpty() && !allows(policy.hosts(), request.host())) {
            // Prevents DNS rebinding: a web page could resolve its own host name to this server and read the responses.
            exchange.respond(HttpResponse.text(421, "host " + request.host() + " is not in --host-whitelist\n"));
            return;
        }
        if (allows(policy.origins(), request.origin())) {
            exchange.addHeader("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE");
            exchange.addHeader("access-control-allow-origin", policy.origins().contains(ANY) ? ANY : request.origin());
            exchange.addHeader("access-control-allow-headers", "accept, content-type, authorization");
        }
        if (request.method().equals("OPTIONS")) {
            exchange.respond(HttpResponse.empty(200));
        } else {
            service.serve(request, exchange);
        }
    }

    private static boolean allows(Set<String> allowed, String name) {
        return allowed.contains(ANY) || allowed.contains(name);
    }
}
