package dev.binnacle.system.e2e.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Finds the starts of calls in what a client sends on one connection, in HTTP/2 or in HTTP/1. */
final class CallCounter implements Consumer<byte[]> {
    static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private static final int HEADERS = 1;

    private final Runnable onCall;
    private final ByteBuffer frameHeader = ByteBuffer.allocate(9);
    private int prefaceBytes;
    private int unreadPayloadBytes;
    private boolean isHttp1;

    CallCounter(Runnable onCall) {
        this.onCall = onCall;
    }

    @Override
    public void accept(byte[] bytes) {
        for (int i = 0; i < bytes.length && !isHttp1; i++) {
            read(bytes[i]);
        }
        if (isHttp1 && new String(bytes, ISO_8859_1).contains(" HTTP/1.1\r\n")) {
            onCall.run();
        }
    }

    private void read(byte next) {
        if (prefaceBytes < PREFACE.length()) {
            isHttp1 = next != PREFACE.charAt(prefaceBytes++);
        } else if (unreadPayloadBytes > 0) {
            unreadPayloadBytes--;
        } else if (!frameHeader.put(next).hasRemaining()) {
            unreadPayloadBytes = frameHeader.getInt(0) >>> Byte.SIZE;
            if (frameHeader.get(3) == HEADERS) {
                onCall.run();
            }
            frameHeader.clear();
        }
    }
}
