package dev.binnacle.backup.ship;

import java.io.IOException;

/** The target answers, but nothing may be written there until an operator acts. */
public final class RefusedTargetException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Why the target is refused. */
    public enum Reason {
        /** It holds the backup of another cluster. */
        FOREIGN,
        /** It no longer has the timeline of this cluster. */
        LOST,
        /** The backup is encrypted, and this member has no key. */
        NO_KEY
    }

    private final Reason reason;

    RefusedTargetException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
