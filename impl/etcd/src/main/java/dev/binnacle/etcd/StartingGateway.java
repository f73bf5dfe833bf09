package dev.binnacle.etcd;

import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;

/** Rejects JSON calls while the member has not joined its cluster, and passes other requests on. */
record StartingGateway(HttpService endpoints) implements HttpService {
    private static final HttpResponse STARTING =
            HttpResponse.error(503, Status.Code.UNAVAILABLE, Refusal.NOT_JOINED.getDescription());

    @Override
    public void serve(HttpRequest request, HttpExchange exchange) {
        if (request.path().startsWith("/v3")) {
            exchange.respond(STARTING);
        } else {
            endpoints.serve(request, exchange);
        }
    }
}
