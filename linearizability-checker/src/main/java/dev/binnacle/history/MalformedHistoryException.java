package dev.binnacle.history;

import java.nio.file.Path;

/**
 * The input is not a history. The message has the file, the line if there is one, the error and, if possible, the
 * remedy.
 */
public final class MalformedHistoryException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedHistoryException(Path file, long line, String reason) {
        super(file + (line > 0 ? ":" + line : "") + ": " + reason);
    }
}
