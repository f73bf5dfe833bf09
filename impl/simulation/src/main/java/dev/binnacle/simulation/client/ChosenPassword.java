package dev.binnacle.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.auth.PasswordHasher;
import java.util.HashMap;
import java.util.Map;

/** A password that the {@link Administrator} has chosen. It gets a new hash each time that it is set. */
final class ChosenPassword {
    final String text;
    private final Map<String, Boolean> matchesByHash = new HashMap<>();
    private boolean hasLostAttempt;

    ChosenPassword(String text) {
        this.text = text;
    }

    boolean matches(String hash) {
        return matchesByHash.computeIfAbsent(hash, absent -> PasswordHasher.matches(hash.getBytes(UTF_8), text));
    }

    void onLostAttempt() {
        hasLostAttempt = true;
    }

    /** Whether each request that has set it has seen the one before. An attempt without a response may come late. */
    boolean wasSetInTurn() {
        return !hasLostAttempt;
    }
}
