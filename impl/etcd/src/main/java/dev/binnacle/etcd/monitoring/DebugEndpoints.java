package dev.binnacle.etcd.monitoring;

import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.http.HttpService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /debug/vars}, and {@code /debug/pprof/} if it is enabled. Passes other requests on. */
public final class DebugEndpoints implements HttpService {
    private static final Logger LOG = LoggerFactory.getLogger(DebugEndpoints.class);
    private static final String PROFILES = "/debug/pprof/";

    private final boolean servesProfiles;
    private final List<String> commandLine;
    private final HttpService fallback;
    private final AtomicBoolean isRecording = new AtomicBoolean();

    public DebugEndpoints(boolean servesProfiles, List<String> commandLine, HttpService fallback) {
        this.commandLine = commandLine;
        this.servesProfiles = servesProfiles;
        this.fallback = fallback;
    }

    @Override
    public void serve(HttpRequest request, HttpExchange exchange) {
        String path = request.path();
        boolean isProfile = servesProfiles && path.startsWith(PROFILES);
        if (!isProfile && !path.equals("/debug/vars")) {
            fallback.serve(request, exchange);
        } else if (!request.method().equals("GET")) {
            exchange.respond(HttpResponse.text(405, "Method Not Allowed\n")
                    .with("allow", "GET")
                    .with("x-content-type-options", "nosniff"));
        } else if (!isProfile) {
            byte[] vars = RuntimeVars.json(commandLine).getBytes(StandardCharsets.UTF_8);
            exchange.respond(HttpResponse.of(200, "application/json; charset=utf-8", vars));
        } else {
            serveProfile(path.substring(PROFILES.length()), request, exchange);
        }
    }

    private void serveProfile(String name, HttpRequest request, HttpExchange exchange) {
        if (name.isEmpty()) {
            exchange.respond(HttpResponse.of(200, "text/html; charset=utf-8", index()));
        } else if (name.equals("cmdline")) {
            exchange.respond(HttpResponse.text(200, String.join("\0", commandLine)));
        } else if (isRecording.compareAndSet(false, true)) {
            Thread recorder = new Thread(() -> record(name, request, exchange), "profile");
            recorder.setDaemon(true);
            recorder.start();
        } else {
            exchange.respond(HttpResponse.text(503, "another profile is being recorded; try again when it is done\n"));
        }
    }

    private void record(String name, HttpRequest request, HttpExchange exchange) {
        HttpResponse response;
        try {
            response = Profiles.create(name, request);
        } catch (IOException | IllegalStateException e) {
            LOG.warn("cannot create the profile {}: {}", name, e.toString());
            response = HttpResponse.text(500, "cannot create the profile: " + e.getMessage() + "\n");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response = HttpResponse.text(503, "stopping\n");
        }
        isRecording.set(false);
        exchange.respond(response);
    }

    private static byte[] index() {
        StringBuilder page = new StringBuilder("<!doctype html><title>" + PROFILES + "</title>\n<dl>\n");
        Profiles.NAMES.forEach((name, description) -> page.append("<dt><a href=\"")
                .append(name)
                .append("?debug=1\">")
                .append(name)
                .append("</a><dd>")
                .append(description)
                .append('\n'));
        return page.append("</dl>\n").toString().getBytes(StandardCharsets.UTF_8);
    }
}
