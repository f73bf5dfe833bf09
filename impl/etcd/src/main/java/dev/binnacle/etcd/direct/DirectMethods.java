package dev.binnacle.etcd.direct;

import io.grpc.ServerMethodDefinition;
import io.grpc.StreamTracer;
import io.netty.util.AsciiString;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unary methods that {@link DirectCallHandler} serves. Their handlers must have a time limit of their own.
 *
 * @param byteCounter gets the size of each message
 */
public record DirectMethods(Map<AsciiString, ServerMethodDefinition<?, ?>> byPath, StreamTracer byteCounter) {
    public static DirectMethods of(Stream<ServerMethodDefinition<?, ?>> methods, StreamTracer byteCounter) {
        return new DirectMethods(
                methods.collect(Collectors.toUnmodifiableMap(
                        method -> AsciiString.of(
                                "/" + method.getMethodDescriptor().getFullMethodName()),
                        method -> method)),
                byteCounter);
    }
}
