package dev.binnacle.history;

import dev.binnacle.history.input.UnreadableTextException;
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

    /** @param line where the reader was; a cause that knows its own line overrides it */
    public MalformedHistoryException(Path file, long line, Exception cause) {
        this(
                file,
                cause instanceof UnreadableTextException text ? text.line() : line,
                String.valueOf(cause.getMessage()));
    }
}
