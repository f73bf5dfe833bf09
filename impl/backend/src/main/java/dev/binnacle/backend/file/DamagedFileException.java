package dev.binnacle.backend.file;

import java.io.IOException;

/** A file was read, but is not what was written. The message describes the file as "it". */
public final class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedFileException(String message) {
        super(message);
    }

    public static DamagedFileException of(String what) {
        return new DamagedFileException("it is damaged: " + what);
    }
}
