package dev.binnacle.backup.location;

import java.io.IOException;

/** A request has failed for a reason that may pass by itself, so it is worth repeating. */
public final class TransientTargetException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isLikelyPermanent;

    /** @param isLikelyPermanent whether a wrong address or a broken disk explains it just as well */
    public TransientTargetException(String message, boolean isLikelyPermanent) {
        super(message);
        this.isLikelyPermanent = isLikelyPermanent;
    }

    public boolean isLikelyPermanent() {
        return isLikelyPermanent;
    }
}
