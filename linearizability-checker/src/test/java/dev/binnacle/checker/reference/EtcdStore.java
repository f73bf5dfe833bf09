package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** etcd as one sequential store that keeps every revision. Immutable. */
record EtcdStore(List<TreeMap<String, StoredKey>> revisions, Set<Long> leases, long compacted) {
    static final EtcdStore EMPTY = new EtcdStore(List.of(new TreeMap<>()), Set.of(), -1);

    record StoredKey(String key, String value, long create, long mod, long version, long lease) {}

    /** A put, delete or range. The end is empty for one key. */
    record Step(String f, String key, String end, String value, long lease) {
        boolean covers(String other) {
            return end.isEmpty() ? other.equals(key) : other.compareTo(key) >= 0 && other.compareTo(end) < 0;
        }
    }

    /** The condition that a property of a key, as text, is the value. */
    record Compare(String key, String target, String value) {}

    /** A txn, range, grant, revoke or compact; the number is the lease or the revision. */
    record Request(String f, long number, List<Compare> compares, List<Step> success, List<Step> failure) {}

    record Result(List<StoredKey> keys, long deleted) {}

    record Response(long revision, String error, boolean succeeded, List<Result> results) {}

    record Transition(EtcdStore after, Response response) {}

    long revision() {
        return revisions.size();
    }

    TreeMap<String, StoredKey> keysAt(long revision) {
        return revisions.get((int) revision - 1);
    }

    Transition apply(Request request) {
        long number = request.number;
        return switch (request.f) {
            case "grant" ->
                leases.contains(number)
                        ? refuse("lease already exists")
                        : withLease(number, true).done();
            case "revoke" -> leases.contains(number) ? expire(number).done() : refuse("lease not found");
            case "compact" ->
                number <= compacted
                        ? refuse("compacted")
                        : number > revision() ? refuse("future") : new EtcdStore(revisions, leases, number).done();
            case "range" ->
                number > revision()
                        ? refuse("future")
                        : number > 0 && number < compacted
                                ? refuse("compacted")
                                : new Transition(this, read(request, revision()));
            default -> transact(request);
        };
    }

    /** The response of a member whose latest revision is the given one. */
    Response read(Request request, long latest) {
        TreeMap<String, StoredKey> keys = keysAt(request.number > 0 ? request.number : latest);
        return new Response(latest, "", true, List.of(new Result(covered(request.success.get(0), keys), 0)));
    }

    EtcdStore expire(long lease) {
        TreeMap<String, StoredKey> keys = new TreeMap<>(keysAt(revision()));
        keys.values().removeIf(key -> key.lease == lease);
        return withLease(lease, false).withKeys(keys);
    }

    private Transition transact(Request request) {
        TreeMap<String, StoredKey> keys = new TreeMap<>(keysAt(revision()));
        boolean succeeded = request.compares.stream().allMatch(each -> each.value.equals(property(each)));
        List<Result> results = new ArrayList<>();
        long next = revision() + 1;
        for (Step step : succeeded ? request.success : request.failure) {
            List<StoredKey> found = covered(step, keys);
            if (step.f.equals("put")) {
                if (step.lease != 0 && !leases.contains(step.lease)) {
                    return refuse("lease not found");
                }
                StoredKey old = found.isEmpty() ? new StoredKey("", "", next, 0, 0, 0) : found.get(0);
                keys.put(step.key, new StoredKey(step.key, step.value, old.create, next, old.version + 1, step.lease));
            } else if (step.f.equals("delete")) {
                found.forEach(key -> keys.remove(key.key));
            }
            results.add(
                    new Result(step.f.equals("range") ? found : List.of(), step.f.equals("delete") ? found.size() : 0));
        }
        EtcdStore after = withKeys(keys);
        return new Transition(after, new Response(after.revision(), "", succeeded, results));
    }

    String property(Compare compare) {
        StoredKey key = keysAt(revision()).getOrDefault(compare.key, new StoredKey("", "none", 0, 0, 0, 0));
        return String.valueOf(Map.of(
                        "value",
                        key.value,
                        "create",
                        key.create,
                        "mod",
                        key.mod,
                        "version",
                        key.version,
                        "lease",
                        key.lease)
                .get(compare.target));
    }

    /** Returns the changes of a revision in a range of keys. A deleted key has the version 0. */
    List<StoredKey> events(Step range, long revision) {
        TreeMap<String, StoredKey> events = new TreeMap<>();
        if (revision > 1) {
            covered(range, keysAt(revision - 1))
                    .forEach(old -> events.put(old.key, new StoredKey(old.key, "", 0, revision, 0, 0)));
        }
        covered(range, keysAt(revision)).forEach(key -> events.put(key.key, key));
        return events.values().stream().filter(key -> key.mod == revision).toList();
    }

    private static List<StoredKey> covered(Step step, TreeMap<String, StoredKey> keys) {
        return keys.values().stream().filter(key -> step.covers(key.key)).toList();
    }

    private EtcdStore withKeys(TreeMap<String, StoredKey> keys) {
        return keys.equals(keysAt(revision()))
                ? this
                : new EtcdStore(
                        Stream.concat(revisions.stream(), Stream.of(keys)).toList(), leases, compacted);
    }

    private EtcdStore withLease(long lease, boolean exists) {
        Set<Long> after = new HashSet<>(leases);
        after.remove(lease);
        after.addAll(exists ? Set.of(lease) : Set.of());
        return new EtcdStore(revisions, after, compacted);
    }

    private Transition done() {
        return new Transition(this, new Response(revision(), "", true, List.of()));
    }

    private Transition refuse(String error) {
        return new Transition(this, new Response(0, error, false, List.of()));
    }
}
