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
record UserSession(String user, Kind kind, Caller caller, String passwordHash, long index) {
    enum Kind {
        CERTIFICATE,
        SIMPLE_TOKEN,
        SIGNED_TOKEN
    }

    static UserSession withCertificate(String user) {
        return new UserSession(user, Kind.CERTIFICATE, new Caller(user, "", false), "", 0);
    }

    /** Whether the user still has the password of the token. That is enough for a watch to go on. */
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
