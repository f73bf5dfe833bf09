package dev.binnacle.system.e2e.wire;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Empty;
import dev.binnacle.etcd.api.ElectionProto;
import dev.binnacle.etcd.api.LockProto;
import dev.binnacle.etcd.api.RpcProto;
import io.grpc.health.v1.HealthProto;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One call, which the comparison makes over gRPC and over each of its HTTP paths.
 *
 * @param rpc such as {@code KV/Put}
 * @param requests in JSON, with the variables of {@link Variables}
 * @param itemCount the stream is expected to stay open after so many events and other responses
 * @param closesItsSide whether the client says that it sends no more requests; in HTTP/1.1 it always does
 * @param meanwhile calls that follow the first response
 */
record WireCase(
        String rpc,
        String name,
        List<String> requests,
        int itemCount,
        boolean closesItsSide,
        List<WireCase> meanwhile) {
    static WireCase to(String rpc, String name, String... requests) {
        return to(rpc, name, List.of(requests));
    }

    static WireCase to(String rpc, String name, List<String> requests) {
        return new WireCase(rpc, name, requests, Integer.MAX_VALUE, true, List.of());
    }

    WireCase staysOpenAfter(int count) {
        return new WireCase(rpc, name, requests, count, closesItsSide, meanwhile);
    }

    WireCase keepingItsSideOpen() {
        return new WireCase(rpc, name, requests, itemCount, false, meanwhile);
    }

    WireCase during(List<WireCase> calls) {
        return new WireCase(rpc, name, requests, itemCount, closesItsSide, calls);
    }

    /** Empty for a method that the generated classes lack, whose messages then count as {@link Empty}. */
    Optional<MethodDescriptor> method() {
        return Stream.of(
                        RpcProto.getDescriptor(),
                        LockProto.getDescriptor(),
                        ElectionProto.getDescriptor(),
                        HealthProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> rpc.equals(method.getService().getName() + "/" + method.getName()))
                .findFirst();
    }

    String grpcPath() {
        String prefix = switch (rpc.substring(0, rpc.indexOf('/'))) {
            case "Lock" -> "/v3lockpb.";
            case "Election" -> "/v3electionpb.";
            case "Health" -> "/grpc.health.v1.";
            default -> "/etcdserverpb.";
        };
        return prefix + rpc;
    }
}
