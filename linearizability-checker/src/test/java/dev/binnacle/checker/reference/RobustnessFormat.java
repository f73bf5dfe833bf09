package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdReference.Call;
import dev.binnacle.checker.reference.EtcdStore.Request;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Result;
import dev.binnacle.checker.reference.EtcdStore.Step;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes requests as the {@code operations.json} of etcd's robustness tests, which cannot express all of them. */
final class RobustnessFormat {
    private RobustnessFormat() {}

    static boolean canExpress(Call call) {
        Request request = call.request();
        return !call.isSerializable()
                && request.compares().stream()
                        .allMatch(compare -> compare.target().equals("mod"))
                && Stream.concat(request.success().stream(), request.failure().stream())
                        .allMatch(
                                step -> !step.f().equals("delete") || step.end().isEmpty());
    }

    /** The format has neither the create revision nor the lease of a key. */
    static Response recordedPart(Response response) {
        return new Response(
                response.revision(),
                response.error(),
                response.succeeded(),
                response.results().stream()
                        .map(result -> new Result(
                                result.keys().stream()
                                        .map(key ->
                                                new StoredKey(key.key(), key.value(), 0, key.mod(), key.version(), 0))
                                        .toList(),
                                result.deleted()))
                        .toList());
    }

    static String write(List<Call> calls) {
        return IntStream.range(0, calls.size())
                .mapToObj(client -> Notation.json(Map.of(
                                "ClientId",
                                client,
                                "Call",
                                calls.get(client).call(),
                                "Return",
                                calls.get(client).end(),
                                "Input",
                                input(calls.get(client).request()),
                                "Output",
                                output(calls.get(client))))
                        + "\n")
                .collect(Collectors.joining());
    }

    private static Map<String, Object> input(Request request) {
        long number = request.number();
        return switch (request.f()) {
            case "grant" -> Map.of("Type", "leaseGrant", "LeaseGrant", Map.of("LeaseID", number));
            case "revoke" -> Map.of("Type", "leaseRevoke", "LeaseRevoke", Map.of("LeaseID", number));
            case "compact" -> Map.of("Type", "compact", "Compact", Map.of("Revision", number));
            case "range" ->
                Map.of(
                        "Type",
                        "range",
                        "Range",
                        Map.of(
                                "Start",
                                request.success().get(0).key(),
                                "End",
                                request.success().get(0).end(),
                                "Revision",
                                number));
            default ->
                Map.of(
                        "Type",
                        "txn",
                        "Txn",
                        Map.of(
                                "Conditions",
                                        request.compares().stream()
                                                .map(each -> Map.of(
                                                        "Key",
                                                        each.key(),
                                                        "ExpectedRevision",
                                                        Long.valueOf(each.value())))
                                                .toList(),
                                "OperationsOnSuccess",
                                        request.success().stream()
                                                .map(RobustnessFormat::step)
                                                .toList(),
                                "OperationsOnFailure",
                                        request.failure().stream()
                                                .map(RobustnessFormat::step)
                                                .toList()));
        };
    }

    private static Map<String, Object> step(Step step) {
        return Map.of(
                "Type",
                step.f() + "-operation",
                "Range",
                Map.of("Start", step.key(), "End", step.end()),
                "Delete",
                Map.of("Key", step.key()),
                "Put",
                Map.of("Key", step.key(), "Value", Map.of("Value", step.value()), "LeaseID", step.lease()));
    }

    private static Map<String, Object> output(Call call) {
        Response response = call.response();
        if (response == null || !response.error().isEmpty()) {
            return response == null
                    ? Map.of("Error", "context deadline exceeded")
                    : Map.of("ClientError", "etcdserver: " + response.error());
        }
        List<Object> results = response.results().stream()
                .<Object>map(result -> Map.of(
                        "Deleted",
                        result.deleted(),
                        "KVs",
                        result.keys().stream()
                                .map(key -> Map.of(
                                        "Key",
                                        key.key(),
                                        "Value",
                                        Map.of("Value", key.value()),
                                        "ModRevision",
                                        key.mod(),
                                        "Version",
                                        key.version()))
                                .toList()))
                .toList();
        return call.request().f().equals("range")
                ? Map.of("Revision", response.revision(), "Range", results.get(0))
                : Map.of(
                        "Revision",
                        response.revision(),
                        "Txn",
                        Map.of("Failure", !response.succeeded(), "Results", results));
    }
}
