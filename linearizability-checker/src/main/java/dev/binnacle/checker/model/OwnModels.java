package dev.binnacle.checker.model;

/** Tells a user's specifications from the built-in ones. Of a user's, the checker assumes only what it declares. */
public final class OwnModels {
    private OwnModels() {}

    public static boolean isOwn(Specification<?> specification) {
        String name = specification.getClass().getPackageName();
        return !name.equals("dev.binnacle.checker.model") && !name.equals("dev.binnacle.checker.etcd");
    }
}
