package dev.binnacle.system.e2e.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A request of HTTP/1.1 or 1.0, or a websocket. */
final class HttpCall extends RawCall {
    private static final String LATER_REQUEST = "GET /health HTTP/1.1|";
    private static final int QUIET_MS = 20;
    private static final int FINAL_TEXT = 0x81;
    private static final int CLOSE = 0x88;

    private final Map<String, String> aspects = new LinkedHashMap<>();
    private final Map<String, String> headers = new LinkedHashMap<>(); // by their names in lower case
    private final StringBuilder partialMessage = new StringBuilder();
    private final Queue<JsonObject> messages = new ArrayDeque<>();
    private final Set<String> cuts = new TreeSet<>();
    private final boolean isJson;
    private final boolean hasBody;
    private boolean isComplete;

    /** @param request a bar separates its first line, its headers and its body */
    HttpCall(int port, String request) throws IOException {
        super(port);
        isJson = request.contains(" /v3");
        hasBody = !request.startsWith("HEAD");
        send(request);
        readHead();
    }

    static HttpCall ofWebSocket(int port, String path, List<String> requests) throws IOException {
        HttpCall call = new HttpCall(
                port,
                "GET " + path + " HTTP/1.1|Connection: Upgrade|Upgrade: websocket|Sec-WebSocket-Version: 13"
                        + "|Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==|");
        for (String request : requests) {
            byte[] text = request.getBytes(ISO_8859_1);
            ByteArrayOutputStream frame = new ByteArrayOutputStream();
            frame.write(FINAL_TEXT);
            frame.writeBytes(
                    text.length < 126 // the mask is 0
                            ? new byte[] {(byte) (0x80 | text.length), 0, 0, 0, 0}
                            : new byte[] {(byte) (0x80 | 126), (byte) (text.length >> 8), (byte) text.length, 0, 0, 0, 0
                            });
            frame.writeBytes(text);
            frame.writeTo(call.socket.getOutputStream());
        }
        return call;
    }

    private void send(String request) throws IOException {
        String body = request.substring(request.lastIndexOf('|') + 1);
        String head = request.substring(0, request.lastIndexOf('|')).replace("|", "\r\n") + "\r\nHost: localhost\r\n"
                + (request.startsWith("POST") ? "Content-Length: " + body.length() + "\r\n" : "");
        socket.getOutputStream().write((head + "\r\n" + body).getBytes(ISO_8859_1));
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.indexOf("\r\n", line.length() - 2) < 0) {
            line.append((char) in.readUnsignedByte());
        }
        return line.substring(0, line.length() - 2);
    }

    private List<String> readFields() throws IOException {
        List<String> fields = new ArrayList<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            fields.add(line);
        }
        return fields;
    }

    /** Each header is an aspect under its name as it is spelt. */
    private void readHead() throws IOException {
        String status = readLine();
        if (status.contains(" 100 ")) {
            aspects.put("interim response", status + " " + readFields());
            status = readLine();
        }
        aspects.put("status", status);
        for (String field : readFields()) {
            String[] nameAndValue = field.split(": ", 2);
            String name = nameAndValue[0].toLowerCase(Locale.ROOT);
            headers.put(name, nameAndValue[1]);
            String shown = switch (name) {
                case "date" -> nameAndValue[1].replaceAll("\\w{3}, \\d\\d \\w{3} \\d{4} [\\d:]{8}", "a time in");
                case "content-length" -> nameAndValue[1].replaceAll("^[1-9]\\d*$", "a number");
                default -> nameAndValue[1];
            };
            aspects.merge(nameAndValue[0], shown, (first, second) -> first + " and again " + second);
        }
    }

    @Override
    @Nullable
    JsonObject next() throws IOException {
        while (messages.isEmpty() && !isComplete) {
            readMore();
        }
        return messages.poll();
    }

    private void readMore() throws IOException {
        if (headers.containsKey("upgrade")) {
            readWebSocketFrame();
        } else if (hasBody && headers.containsKey("transfer-encoding")) {
            readChunk();
        } else {
            int length = Integer.parseInt(headers.getOrDefault("content-length", "" + Integer.MAX_VALUE));
            onContent(in.readNBytes(hasBody ? length : 0));
            onEndOfBody();
        }
    }

    private void readChunk() throws IOException {
        byte[] chunk = in.readNBytes(Integer.parseInt(readLine(), 16));
        if (chunk.length == 0) {
            aspects.put(
                    "trailers", Messages.counted(readFields().stream().sorted().toList()));
            onEndOfBody();
            return;
        }
        var _ = readLine();
        boolean continues = !partialMessage.isEmpty() && !(chunk.length == 1 && chunk[0] == '\n');
        int countBefore = messages.size();
        onContent(chunk);
        if (isJson && continues) {
            cuts.add("a message has several chunks");
        }
        if (messages.size() - countBefore + (partialMessage.isEmpty() ? 0 : 1) > 1) {
            cuts.add("a chunk has bytes of two messages");
        }
    }

    private void readWebSocketFrame() throws IOException {
        int kind = in.read();
        if (kind < 0 || kind == CLOSE) {
            aspects.put("end", kind < 0 ? "the connection is closed" : "a close frame");
            isComplete = true;
            return;
        }
        int shortLength = in.readUnsignedByte();
        long length = shortLength < 126 ? shortLength : shortLength == 126 ? in.readUnsignedShort() : in.readLong();
        String text = new String(in.readNBytes((int) length), ISO_8859_1);
        if (text.contains("\n")) {
            cuts.add("a frame has a line break");
        }
        onContent((text + ((kind & 0x80) == 0 ? "" : "\n")).getBytes(ISO_8859_1));
        if (kind != FINAL_TEXT) {
            cuts.add("a message has several frames");
        }
    }

    private void onContent(byte[] bytes) {
        String[] lines = new String(bytes, ISO_8859_1).split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            partialMessage.append(lines[i]);
            if (i < lines.length - 1) {
                endMessage();
            }
        }
    }

    private void onEndOfBody() {
        isComplete = true;
        if (isJson) {
            aspects.put("last byte", partialMessage.isEmpty() ? "a line break, if any" : "no line break");
        }
        endMessage();
    }

    private void endMessage() {
        if (isJson && !partialMessage.isEmpty()) {
            JsonObject message =
                    JsonParser.parseString(partialMessage.toString()).getAsJsonObject();
            if (message.has("error") || message.has("code")) {
                aspects.put("error", message.keySet().toString());
            } else {
                messages.add(message.has("result") ? message.getAsJsonObject("result") : message);
            }
        }
        partialMessage.setLength(0);
    }

    @Override
    Map<String, String> describe() throws IOException {
        if (!isComplete) {
            readUntilQuiet();
        }
        aspects.putIfAbsent(
                "end",
                !isComplete
                        ? "stays open"
                        : servesAgain() ? "the connection serves again" : "the connection is closed");
        aspects.put("cuts", cuts.isEmpty() ? "each message is in one piece" : String.join("; ", cuts));
        aspects.put("further messages", Integer.toString(messages.size()));
        return aspects;
    }

    private void readUntilQuiet() throws IOException {
        try (HttpCall later = new HttpCall(socket.getPort(), LATER_REQUEST)) {
            var _ = later.next();
        }
        socket.setSoTimeout(QUIET_MS);
        try {
            while (!isComplete) {
                readMore();
            }
        } catch (SocketTimeoutException e) {
            return; // the stream stays open
        } finally {
            socket.setSoTimeout(TIMEOUT_MS);
        }
    }

    private boolean servesAgain() throws IOException {
        try {
            send(LATER_REQUEST);
            return readLine().startsWith("HTTP/1.1");
        } catch (EOFException | SocketException e) {
            return false;
        }
    }
}
