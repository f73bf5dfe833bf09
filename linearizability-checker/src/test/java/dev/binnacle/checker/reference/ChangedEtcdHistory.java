package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdReference.Call;
import dev.binnacle.checker.reference.EtcdReference.WatchCall;
import dev.binnacle.checker.reference.EtcdStore.Request;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Result;
import dev.binnacle.checker.reference.EtcdStore.Step;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes any one field of a request, a response or a watch to another value that etcd's API could carry. */
final class ChangedEtcdHistory {
    private static final Map<String, List<String>> TEXTS = Map.of(
            "key", List.of("a", "b", "z"),
            "end", List.of("", "b", "c"),
            "value", List.of("0", "1", "11"),
            "target", List.of("mod", "version", "create", "value", "lease"),
            "error", List.of("", "future", "compacted", "lease not found", "lease already exists"));
    private static final List<List<String>> FUNCTIONS =
            List.of(List.of("put", "delete", "range"), List.of("grant", "revoke", "compact"));
    private static final Set<String> POSITIVE = Set.of("revision", "mod", "start");

    private ChangedEtcdHistory() {}

    /** Returns the history of a correct store with one field changed. */
    static RandomEtcdHistory generate(Random random) {
        RandomEtcdHistory history = new RandomEtcdHistory(random, 2 + random.nextInt(7), random.nextInt(2) * 0.2, -1);
        if (random.nextInt(3) == 0) {
            history.watches.clear();
            history.addWatch(false);
            List<@Nullable Object> watches = variants("", history.watches.get(0));
            history.watches.set(0, (WatchCall) Objects.requireNonNull(watches.get(random.nextInt(watches.size()))));
            return history;
        }
        int index = random.nextInt(history.calls.size());
        List<Call> calls = variants("", history.calls.get(index)).stream()
                .map(Call.class::cast)
                .map(ChangedEtcdHistory::asRecorded)
                .filter(ChangedEtcdHistory::isPossible)
                .toList();
        history.calls.set(index, calls.get(random.nextInt(calls.size())));
        return history;
    }

    /** Returns the values that differ from that of a field in one place. */
    private static List<@Nullable Object> variants(String field, @Nullable Object value) {
        List<@Nullable Object> variants = new ArrayList<>();
        if (value instanceof Long number) {
            long unit = field.equals("call") || field.equals("end") ? 15 : 1;
            LongStream.of(-2, -1, 1, 2)
                    .forEach(step -> variants.add(Math.max(POSITIVE.contains(field) ? 1 : 0, number + step * unit)));
        } else if (value instanceof Boolean flag) {
            variants.add(!flag);
        } else if (value instanceof String text) {
            variants.addAll(TEXTS.getOrDefault(field, List.of()));
            FUNCTIONS.stream()
                    .filter(each -> field.equals("f") && each.contains(text))
                    .forEach(variants::addAll);
        } else if (value instanceof List<?> items) {
            for (int index = 0; index < items.size(); index++) {
                addVariants(items, index, variants);
            }
        } else if (value instanceof Record record) {
            addVariants(record, variants);
            if (field.equals("response")) {
                variants.add(null);
            }
        }
        variants.removeIf(each -> Objects.equals(each, value));
        return variants;
    }

    /** An item is changed, missing, repeated or first. */
    private static void addVariants(List<?> items, int index, List<@Nullable Object> variants) {
        Object item = items.get(index);
        List<List<?>> replacements = new ArrayList<>(List.of(List.of(), List.of(item, item)));
        variants("", item).forEach(each -> replacements.add(List.of(Objects.requireNonNull(each))));
        List<Object> moved = new ArrayList<>(items);
        moved.add(0, moved.remove(index));
        variants.add(moved);
        for (List<?> replacement : replacements) {
            variants.add(Stream.of(items.subList(0, index), replacement, items.subList(index + 1, items.size()))
                    .flatMap(List::stream)
                    .toList());
        }
    }

    private static void addVariants(Record record, List<@Nullable Object> variants) {
        RecordComponent[] fields = record.getClass().getRecordComponents();
        try {
            @Nullable Object[] values = new Object[fields.length];
            for (int index = 0; index < fields.length; index++) {
                values[index] = fields[index].getAccessor().invoke(record);
            }
            for (int index = 0; index < fields.length; index++) {
                for (Object variant : variants(fields[index].getName(), values[index])) {
                    @Nullable Object[] changed = values.clone();
                    changed[index] = variant;
                    variants.add(record.getClass().getDeclaredConstructors()[0].newInstance(changed));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a record has a constructor for its fields", e);
        }
    }

    /** A refusal has nothing but its error, and a success has what its kind of request returns. */
    private static Call asRecorded(Call call) {
        Response response = call.response();
        String f = call.request().f();
        if (response != null && !response.error().isEmpty()) {
            response = new Response(0, response.error(), false, List.of());
        } else if (response != null) {
            List<Result> results = f.equals("range")
                    ? Stream.concat(response.results().stream(), Stream.of(new Result(List.of(), 0)))
                            .limit(1)
                            .toList()
                    : response.results();
            response = new Response(
                    Math.max(1, response.revision()), "", response.succeeded() || !f.equals("txn"), results);
        }
        return new Call(call.call(), call.end(), call.request(), call.isSerializable() && f.equals("range"), response);
    }

    private static boolean isPossible(Call call) {
        Request request = call.request();
        return switch (request.f()) {
            case "range" ->
                request.success().size() == 1 && request.success().get(0).f().equals("range");
            case "txn" -> writesEachKeyOnce(request.success()) && writesEachKeyOnce(request.failure());
            case "put", "delete" -> false; // functions of steps
            default -> request.number() > 0;
        };
    }

    /** etcd refuses all other transactions. */
    private static boolean writesEachKeyOnce(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.f().equals("put"))
                .allMatch(put -> put.end().isEmpty()
                        && steps.stream()
                                        .filter(other -> !other.f().equals("range") && other.covers(put.key()))
                                        .count()
                                == 1);
    }
}
