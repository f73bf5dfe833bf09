package dev.binnacle.inspect.source;

/** The source lacks what was asked for, and an older one may have it. */
public final class NotFoundException extends InspectionException {
    private static final long serialVersionUID = 1L;

    public NotFoundException(String message) {
        super(message);
    }
}
