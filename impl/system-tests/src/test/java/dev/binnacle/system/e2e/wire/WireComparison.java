package dev.binnacle.system.e2e.wire;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Usage: {@code WireComparison grpc|http ETCD_PORT BINNACLE_PORT}, in the root of the checkout and with new servers on
 * 127.0.0.1. Writes both transcripts to {@code target/wire}, and exits with 1 at a difference that is not listed.
 */
public final class WireComparison {
    private static final String RESOURCES = "impl/system-tests/src/test/resources/wire";

    /** Its own test fails for an RPC or a path that it lacks. */
    private static final String ALL_PATHS = "impl/etcd/src/test/resources/required-rights.txt";

    /** A busy etcd sometimes answers only the first of these requests, so its recorded answer is the judge. */
    private static final String RACE_IN_ETCD = "/v3/lease/keepalive many";

    private final Path root;
    private final String protocol;
    private final Map<String, List<String>> pathsByRpc = new LinkedHashMap<>();

    /** @param protocol {@code grpc} or {@code http} */
    public WireComparison(Path root, String protocol) throws IOException {
        this.root = root;
        this.protocol = protocol;
        for (String line : Files.readAllLines(root.resolve(ALL_PATHS))) {
            List<String> words = List.of(line.split(" +", -1));
            if (words.size() > 1 && !line.startsWith("#") && !line.startsWith("peer")) {
                pathsByRpc.put(words.get(1), words.subList(2, words.size()));
            }
        }
    }

    public static void main(String[] args) throws IOException {
        WireComparison comparison = new WireComparison(Path.of(""), args[0]);
        Transcript etcd = comparison.record(Integer.parseInt(args[1]));
        Transcript binnacle = comparison.record(Integer.parseInt(args[2]));
        Path folder = Files.createDirectories(Path.of("target/wire"));
        Files.writeString(folder.resolve("etcd-" + args[0] + ".txt"), etcd.text());
        Files.writeString(folder.resolve("binnacle-" + args[0] + ".txt"), binnacle.text());

        Map<String, Map<String, String>> judge = new LinkedHashMap<>(etcd.cases());
        judge.replace(RACE_IN_ETCD, comparison.recordedEtcd().cases().get(RACE_IN_ETCD));
        List<String> findings = comparison.findingsOf(new Transcript(judge), binnacle);
        if (findings.isEmpty()) {
            comparison.findingsOf(comparison.recordedEtcd(), binnacle).stream()
                    .map(finding -> "copy the transcript of etcd from " + folder + " to " + RESOURCES + ": " + finding)
                    .forEach(findings::add);
        }
        findings.forEach(System.out::println);
        System.out.println(args[0] + " on the wire: " + findings.size() + " findings in "
                + etcd.cases().size() + " cases");
        System.exit(findings.isEmpty() ? 0 : 1);
    }

    /** Compares a new member with the recorded transcript of etcd. */
    public List<String> findingsOn(int port) throws IOException {
        return findingsOf(recordedEtcd(), record(port));
    }

    private Transcript recordedEtcd() throws IOException {
        return Transcript.parse(Files.readString(root.resolve(RESOURCES).resolve("etcd-" + protocol + ".txt")));
    }

    private List<String> findingsOf(Transcript etcd, Transcript binnacle) throws IOException {
        List<String> findings =
                new ArrayList<>(new WireDifferences(root.resolve(RESOURCES).resolve("differences.txt"), protocol)
                        .findingsOf(etcd, binnacle));
        pathsByRpc.forEach((rpc, paths) -> (isGrpc() ? List.of(rpc) : paths)
                .stream()
                        .filter(name -> !name.equals("HTTP"))
                        .filter(name -> binnacle.cases().keySet().stream().noneMatch(each -> each.contains(name + " ")))
                        .forEach(name -> findings.add("no case has " + name)));
        return findings;
    }

    private boolean isGrpc() {
        return protocol.equals("grpc");
    }

    private Transcript record(int port) throws IOException {
        Map<String, Map<String, String>> cases = new LinkedHashMap<>();
        try (ServerSocket silentPeer = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Session session = new Session(port, new Variables("http://127.0.0.1:" + silentPeer.getLocalPort()));
            for (WireCase call : WireCases.calls()) {
                for (String way : waysOf(call)) {
                    Map<String, String> aspects = session.run(call, way);
                    if (!call.name().equals(WireCases.SETUP)) {
                        cases.put(way + " " + call.name(), aspects);
                    }
                }
            }
        }
        for (String request : isGrpc() ? List.<String>of() : WireCases.httpRequests()) {
            try (HttpCall call = new HttpCall(port, request)) {
                while (call.next() != null) {}
                cases.put(request, call.describe());
            }
        }
        return new Transcript(cases);
    }

    /** The name of the RPC, or its paths. A stream whose client goes on sending needs a websocket. */
    private List<String> waysOf(WireCase call) {
        List<String> paths = pathsByRpc.getOrDefault(call.rpc(), List.of());
        if (isGrpc()) {
            return List.of(call.rpc());
        }
        return call.closesItsSide()
                ? paths
                : paths.stream().map(path -> "websocket " + path).toList();
    }

    /** The calls to one server. */
    private final class Session {
        private final int port;
        private final Variables variables;

        Session(int port, Variables variables) {
            this.port = port;
            this.variables = variables;
        }

        private RawCall open(WireCase call, String way) throws IOException {
            if (isGrpc()) {
                return new GrpcCall(port, call, variables);
            } else if (way.startsWith("websocket ")) {
                return HttpCall.ofWebSocket(
                        port,
                        way.substring(way.indexOf('/')),
                        call.requests().stream().map(variables::jsonOf).toList());
            }
            String login = variables.token().isEmpty() ? "" : "Authorization: " + variables.token() + "|";
            String body = call.requests().stream().map(variables::jsonOf).collect(Collectors.joining());
            return new HttpCall(port, "POST " + way + " HTTP/1.1|" + login + body);
        }

        Map<String, String> run(WireCase call, String way) throws IOException {
            Messages messages = new Messages(variables.revision());
            try (RawCall raw = open(call, way)) {
                List<WireCase> meanwhile = call.meanwhile();
                JsonObject next;
                while (messages.itemCount() < call.itemCount() && (next = raw.next()) != null) {
                    messages.add(next);
                    variables.learn(call.rpc(), next);
                    for (WireCase other : meanwhile) {
                        var _ = run(other, waysOf(other).get(0));
                    }
                    meanwhile = List.of();
                }
                if (call.name().equals(WireCases.SETUP)) {
                    return Map.of();
                }
                Map<String, String> aspects = raw.describe();
                messages.describeIn(aspects, call.rpc());
                return aspects;
            } catch (IOException e) {
                throw new IOException("port " + port + ", " + way + " " + call.name() + ": " + e, e);
            }
        }
    }
}
