package dev.binnacle.etcd.http;

import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.refusal.Refusal;
import java.nio.charset.StandardCharsets;

/**
 * The HTTP service of one port.
 *
 * @param bodyBytesMax requests with larger bodies are rejected without buffering them
 * @param requestMemory shared with gRPC and the other ports
 */
public record LimitedHttpService(HttpService service, int bodyBytesMax, MemoryAccount requestMemory) {
    static final String TOO_MANY_REQUESTS = String.valueOf(Refusal.OVERLOAD.getDescription());
    static final HttpResponse NO_MEMORY = HttpResponse.of(
            429,
            "application/json",
            ("{\"code\":8,\"message\":\"" + TOO_MANY_REQUESTS + "\"}").getBytes(StandardCharsets.UTF_8));
    static final HttpResponse BODY_TOO_LARGE = HttpResponse.text(413, "413 Request Entity Too Large");
}
