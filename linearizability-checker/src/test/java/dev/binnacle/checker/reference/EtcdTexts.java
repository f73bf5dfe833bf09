package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdReference.Call;
import dev.binnacle.checker.reference.EtcdReference.WatchCall;
import dev.binnacle.checker.reference.EtcdStore.Request;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Result;
import dev.binnacle.checker.reference.EtcdStore.Step;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import org.jspecify.annotations.Nullable;

/** How an explanation writes the requests, responses and keys of etcd. */
final class EtcdTexts {
    private EtcdTexts() {}

    /** @param index of the request in the file, in which each has a client of its own */
    static String of(Call call, int index) {
        return "client " + (index + 1) + "'s '" + of(call.request(), call.isSerializable()) + "' (line " + (index + 2)
                + ", " + call.call() + (call.response() == null ? " ns, no response)" : " to " + call.end() + " ns)");
    }

    static String of(WatchCall watch, int index) {
        return "client 0's 'watch " + keys(watch.range()) + " from revision " + watch.start() + "' (line " + (index + 2)
                + ")";
    }

    private static String of(Request request, boolean isSerializable) {
        long number = request.number();
        return switch (request.f()) {
            case "grant", "revoke" -> request.f() + " lease " + number;
            case "compact" -> "compact to " + number;
            case "range" ->
                (isSerializable ? "serializable " : "") + "range "
                        + keys(request.success().get(0)) + (number > 0 ? " at " + number : "");
            default ->
                request.compares().isEmpty() && request.success().size() == 1
                        ? of(request.success().get(0))
                        : "txn if "
                                + request.compares().stream()
                                        .map(each -> each.target() + "(" + each.key() + ") = " + each.value())
                                        .toList()
                                + " then "
                                + request.success().stream().map(EtcdTexts::of).toList()
                                + (request.failure().isEmpty()
                                        ? ""
                                        : " else "
                                                + request.failure().stream()
                                                        .map(EtcdTexts::of)
                                                        .toList());
        };
    }

    private static String of(Step step) {
        return step.f().equals("put")
                ? "put " + step.key() + " " + step.value() + (step.lease() > 0 ? " lease " + step.lease() : "")
                : step.f().replace("range", "get") + " " + keys(step);
    }

    private static String keys(Step step) {
        return step.end().isEmpty() ? step.key() : "[" + step.key() + ", " + step.end() + ")";
    }

    static String of(Response response) {
        return !response.error().isEmpty()
                ? response.error()
                : "revision " + response.revision() + (response.succeeded() ? "" : ", the compares failed")
                        + (response.results().isEmpty()
                                ? ""
                                : " "
                                        + response.results().stream()
                                                .map(EtcdTexts::of)
                                                .toList());
    }

    private static String of(Result result) {
        String keys = result.keys().stream().map(EtcdTexts::of).toList().toString();
        String deleted = "deleted " + result.deleted();
        return result.keys().isEmpty()
                ? (result.deleted() == 0 ? "nothing" : deleted)
                : keys + (result.deleted() == 0 ? "" : ", " + deleted);
    }

    static String of(@Nullable StoredKey key) {
        return key == null
                ? "absent"
                : key.key() + "=" + key.value() + " (create " + key.create() + ", mod " + key.mod() + ", version "
                        + key.version() + (key.lease() > 0 ? ", lease " + key.lease() : "") + ")";
    }
}
