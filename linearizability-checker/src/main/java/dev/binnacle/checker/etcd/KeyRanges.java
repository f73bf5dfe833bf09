package dev.binnacle.checker.etcd;

/** The text of the keys that a request or a watch covers. */
final class KeyRanges {
    private static final String UNBOUNDED = "\0";

    private KeyRanges() {}

    static String text(String key, String end) {
        if (end.equals(EtcdRequest.SINGLE)) {
            return key;
        }
        return "[" + (key.equals(UNBOUNDED) ? "start" : key) + ", " + (end.equals(UNBOUNDED) ? "end" : end) + ")";
    }
}
