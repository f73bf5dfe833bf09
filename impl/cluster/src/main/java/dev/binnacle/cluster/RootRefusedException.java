package dev.binnacle.cluster;

import java.io.IOException;

/** A member asks for a login, and the cluster lacks the password of root or has a wrong one. Waiting cannot help. */
public final class RootRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RootRefusedException(String member, RuntimeException refusal) {
        super(member + " needs the password of root: " + refusal.getMessage(), refusal);
    }
}
