package dev.binnacle.reports;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Controls a headless Chromium through the DevTools protocol. */
final class Browser implements AutoCloseable, WebSocket.Listener {
    private static final Pattern ID = Pattern.compile("^\\{\"id\":(\\d+),");
    private static final Pattern VALUE = Pattern.compile("\"value\":\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern REQUESTED =
            Pattern.compile("\"method\":\"Network\\.requestWillBeSent\".*?\"url\":\"([^\"]*)\"");
    private static final Pattern SCRIPT_EXCEPTION = Pattern.compile("\"method\":\"Runtime\\.exceptionThrown\".*");
    private static final Pattern ERROR_LOG = Pattern.compile("\"method\":\"Log\\.entryAdded\".*\"level\":\"error\".*");

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger nextId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<String>> pendingResponses = new ConcurrentHashMap<>();
    private final StringBuilder partial = new StringBuilder();
    /** The URLs that pages have requested. */
    private final List<String> requestedUrls = new CopyOnWriteArrayList<>();
    /** Script errors and violations of the content security policy. */
    private final List<String> errors = new CopyOnWriteArrayList<>();

    private String session = "";

    private Browser(Process process, URI address) {
        this.process = process;
        this.socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, this)
                .join();
    }

    static Browser start(String binary, Path profile) throws IOException {
        Process process = new ProcessBuilder(
                        binary,
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--hide-scrollbars",
                        "--disable-background-networking",
                        "--no-first-run",
                        "--user-data-dir=" + profile,
                        "--remote-debugging-port=0",
                        "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        BufferedReader err =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        for (String line = err.readLine(); line != null; line = err.readLine()) {
            if (line.startsWith("DevTools listening on ")) {
                Thread drainThread = new Thread(() -> err.lines().forEach(_ -> {}), "chromium stderr");
                drainThread.setDaemon(true);
                drainThread.start();
                Browser browser = new Browser(
                        process,
                        URI.create(line.substring("DevTools listening on ".length())
                                .strip()));
                browser.attach();
                return browser;
            }
        }
        throw new IOException(binary + " ended before it opened its debugging port");
    }

    private void attach() {
        String created = call("Target.createTarget", "{\"url\":\"about:blank\"}");
        String attached =
                call("Target.attachToTarget", "{\"flatten\":true,\"targetId\":\"" + field(created, "targetId") + "\"}");
        session = field(attached, "sessionId");
        Stream.of("Page.enable", "Network.enable", "Runtime.enable", "Log.enable")
                .forEach(method -> call(method, "{}"));
    }

    /** Opens a page with this width in the light or the dark theme. Returns when it is rendered. */
    void open(Path page, int width, boolean isDark) {
        requestedUrls.clear();
        errors.clear();
        call(
                "Emulation.setDeviceMetricsOverride",
                "{\"width\":" + width + ",\"height\":900,\"deviceScaleFactor\":1,\"mobile\":false}");
        call(
                "Emulation.setEmulatedMedia",
                "{\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\"" + (isDark ? "dark" : "light")
                        + "\"}]}");
        call("Page.navigate", "{\"url\":\"" + page.toUri() + "\"}");
        waitUntil("document.readyState === 'complete' && location.protocol === 'file:'");
        waitUntil("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))");
    }

    /** Evaluates a JavaScript expression and returns its value as text; promises are awaited. */
    String value(String expression) {
        String script = "(async () => String(await (" + expression + ")))()";
        String response = call(
                "Runtime.evaluate",
                "{\"awaitPromise\":true,\"returnByValue\":true,\"userGesture\":true,\"expression\":" + quoted(script)
                        + "}");
        Matcher value = VALUE.matcher(response);
        if (response.contains("\"exceptionDetails\"") || !value.find()) {
            throw new AssertionError(expression + " returned " + response);
        }
        return value.group(1).replace("\\\"", "\"").replace("\\\\", "\\");
    }

    /** Waits until the expression is true. */
    private void waitUntil(String expression) {
        for (int tries = 0; tries < 500; tries++) {
            try {
                if (value(expression).equals("true")) {
                    return;
                }
                value("new Promise(done => setTimeout(done, 20))");
            } catch (AssertionError e) {
                // The evaluation fails while the browser loads the next page.
            }
        }
        throw new AssertionError(expression + " did not become true");
    }

    /** The URLs that the page requested, except files, data URLs and blank pages. */
    List<String> outsideRequests() {
        return requestedUrls.stream()
                .filter(url -> !url.startsWith("file:") && !url.startsWith("data:") && !url.startsWith("about:"))
                .toList();
    }

    /** The files that the page requested, including itself. */
    List<String> fileRequests() {
        return requestedUrls.stream().filter(url -> url.startsWith("file:")).toList();
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    /** Saves a screenshot of the whole page. */
    void screenshot(Path file) throws IOException {
        String response = call("Page.captureScreenshot", "{\"format\":\"png\",\"captureBeyondViewport\":true}");
        Files.write(file, Base64.getDecoder().decode(field(response, "data")));
    }

    private String call(String method, String parameters) {
        int id = nextId.incrementAndGet();
        CompletableFuture<String> response = new CompletableFuture<>();
        pendingResponses.put(id, response);
        String in = session.isEmpty() ? "" : ",\"sessionId\":\"" + session + "\"";
        socket.sendText("{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + parameters + in + "}", true)
                .join();
        return response.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
        partial.append(text);
        if (isLast) {
            message(partial.toString());
            partial.setLength(0);
        }
        from.request(1);
        return CompletableFuture.completedFuture(null);
    }

    private void message(String message) {
        Matcher id = ID.matcher(message);
        if (id.find()) {
            CompletableFuture<String> pendingResponse = pendingResponses.remove(Integer.parseInt(id.group(1)));
            if (pendingResponse != null) {
                pendingResponse.complete(message);
            }
            return;
        }
        Matcher request = REQUESTED.matcher(message);
        if (request.find()) {
            requestedUrls.add(request.group(1));
        }
        if (SCRIPT_EXCEPTION.matcher(message).find()
                || ERROR_LOG.matcher(message).find()) {
            errors.add(message);
        }
    }

    private static String field(String json, String name) {
        Matcher field = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(json);
        if (!field.find()) {
            throw new AssertionError("no " + name + " in " + json);
        }
        return field.group(1);
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }

    @Override
    public void close() {
        socket.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
