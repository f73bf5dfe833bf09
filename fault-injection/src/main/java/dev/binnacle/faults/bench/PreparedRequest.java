package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.TxnRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The request of a case, encoded once; only the digits of its key change.
 *
 * @param path the gRPC method
 * @param message a gRPC message: flag, length, protobuf
 * @param keyOffset the offset of the key in the message
 * @param payloadBytes the size of key and value; 0 for a read
 */
record PreparedRequest(String path, byte[] message, int keyOffset, int payloadBytes) {
    static final int KEY_COUNT = 1000;
    private static final int KEY_BYTES = 8;
    private static final int PREFIX_BYTES = 5;

    static PreparedRequest puts(int valueBytes) {
        byte[] request = BenchRequests.put(key(0), BenchRequests.value(valueBytes))
                .getRequestPut()
                .toByteArray();
        return new PreparedRequest("/etcdserverpb.KV/Put", framed(request), PREFIX_BYTES + 2, KEY_BYTES + valueBytes);
    }

    /** Transactions of several puts; only the key of the first one changes. */
    static PreparedRequest transactions(int putCount, int valueBytes) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int put = 0; put < putCount; put++) {
            request.addSuccess(BenchRequests.put(put == 0 ? key(0) : "in-txn-" + put, BenchRequests.value(valueBytes)));
        }
        byte[] message = framed(request.build().toByteArray());
        int keyOffset = new String(message, StandardCharsets.ISO_8859_1).indexOf(key(0));
        return new PreparedRequest("/etcdserverpb.KV/Txn", message, keyOffset, putCount * (KEY_BYTES + valueBytes));
    }

    static PreparedRequest ranges() {
        byte[] request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key(0)))
                .build()
                .toByteArray();
        return new PreparedRequest("/etcdserverpb.KV/Range", framed(request), PREFIX_BYTES + 2, 0);
    }

    /** Eight bytes: {@code bench} and three digits. */
    static String key(int number) {
        return String.format(Locale.ROOT, "bench%03d", number % KEY_COUNT);
    }

    private static byte[] framed(byte[] request) {
        return ByteBuffer.allocate(PREFIX_BYTES + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request)
                .array();
    }

    /** Writes the message with the key of that number. */
    void write(ByteBuffer out, long number) {
        int keyDigitsOffset = out.position() + keyOffset + KEY_BYTES - 3;
        int key = (int) (number % KEY_COUNT);
        out.put(message);
        out.put(keyDigitsOffset, (byte) ('0' + key / 100))
                .put(keyDigitsOffset + 1, (byte) ('0' + key / 10 % 10))
                .put(keyDigitsOffset + 2, (byte) ('0' + key % 10));
    }
}
