package dev.binnacle.etcd.http;

import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;

/**
 * The HTTP service of one port.
 *
 * @param bodyBytesMax requests with larger bodies are rejected without buffering them
 * @param requestMemory shared with gRPC and the other ports
 */
public record LimitedHttpService(HttpService service, int bodyBytesMax, MemoryAccount requestMemory) {
    static final String TOO_MANY_REQUESTS = String.valueOf(Refusal.OVERLOAD.getDescription());
    static final HttpResponse NO_MEMORY = HttpResponse.error(429, Status.Code.RESOURCE_EXHAUSTED, TOO_MANY_REQUESTS);
    static final HttpResponse BODY_TOO_LARGE = HttpResponse.text(413, "413 Request Entity Too Large");
}
