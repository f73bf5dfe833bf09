package dev.binnacle.backup.location;

/** A way in which {@link FakeS3} spoils a request. */
public enum S3Fault {
    NONE(".*"),
    INTERNAL_ERROR(".*"),
    SLOW_DOWN(".*"),
    /** The request takes effect, and the connection is closed. */
    NO_RESPONSE(".*"),
    ERROR_AFTER_EFFECT("PUT.*|POST.*"),
    /** The connection is closed before the announced length is reached. */
    CUT_BODY("GET.*|LIST.*|POST.*"),
    /** A proxy passes on half of the body as if it were all. */
    HALF_BODY("GET.*|LIST.*"),
    EMPTY_BODY("GET.*|LIST.*"),
    FLIPPED_BIT("GET.*"),
    NOT_FOUND("GET.*"),
    /** Only the files for which others are deleted are read back, so only their writes may be lost. */
    LOST_WRITE("PUT.*/(merged|verified)/.*"),
    SHORT_PAGE("LIST.*"),
    EMPTY_PAGE("LIST.*"),
    PAGE_WITHOUT_TOKEN("LIST.*"),
    /** The page claims to be the last one. */
    SHORT_LAST_PAGE("LIST.*"),
    EMPTY_LAST_PAGE("LIST.*"),
    PAGE_WITHOUT_FIRST_HALF("LIST.*"),
    REVERSED_PAGE("LIST.*");

    private final String requests;

    S3Fault(String requests) {
        this.requests = requests;
    }

    /** @param request a method or LIST, and the key or the prefix */
    public boolean canSpoil(String request) {
        return this != NONE && request.matches(requests);
    }
}
