package dev.binnacle.history.input;

import java.io.IOException;

/** The file was saved in a way in which no history is read. The message names the cause and the remedy. */
public final class UnreadableTextException extends IOException {
    /** The message for a history that a spreadsheet has saved as CSV. */
    public static final String QUOTED_CELLS =
            "the line has the quotation marks that a spreadsheet puts around cells; check the original file";

    /** The message for a history that was copied from a page in Markdown. */
    public static final String FENCE = "the file has a fence of Markdown (```); keep only the history";

    private static final long serialVersionUID = 1L;

    private final long line;

    public UnreadableTextException(long line, String message) {
        super(message);
        this.line = line;
    }

    public long line() {
        return line;
    }
}
