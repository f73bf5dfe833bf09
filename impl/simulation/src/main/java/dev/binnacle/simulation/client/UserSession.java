package dev.binnacle.simulation.client;

import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.RuleHistory.Rules;

/**
 * What a user shows: a token, a certificate or nothing.
 *
 * @param user empty for an anonymous caller
 * @param passwordHash of the password that the token was issued for; empty without a token
 * @param index of the entry that has assigned a simple token; for a signed one, of an entry before its login
 */
record UserSession(String user, Kind kind, Caller caller, ChosenPassword password, String passwordHash, long index) {
    enum Kind {
        CERTIFICATE,
        SIMPLE_TOKEN,
        SIGNED_TOKEN
    }

    static UserSession withCertificate(String user) {
        return new UserSession(user, Kind.CERTIFICATE, new Caller(user, "", false), new ChosenPassword(""), "", 0);
    }

    /** Whether the user has the password of the token, however often it was set. A watch needs no more. */
    boolean hasPasswordIn(Rules rules) {
        return lastsIn(rules)
                || (kind != Kind.CERTIFICATE
                        && password.matches(rules.passwords().getOrDefault(user, "")));
    }

    /** Whether the user's password has not been set since the token was issued. */
    boolean lastsIn(Rules rules) {
        return !user.isEmpty()
                && (kind == Kind.CERTIFICATE
                        || passwordHash.equals(rules.passwords().get(user)));
    }

    /** A simple token also ends when authentication is disabled. */
    boolean isValidIn(Rules rules) {
        return lastsIn(rules) && (kind != Kind.SIMPLE_TOKEN || (rules.isEnabled() && rules.enabledIndex() < index));
    }

    @Override
    public String toString() {
        return user.isEmpty()
                ? "an anonymous caller"
                : user + " (" + kind + (index == 0 ? "" : " of entry " + index) + ")";
    }
}
