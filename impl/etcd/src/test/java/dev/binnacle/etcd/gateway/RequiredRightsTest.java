package dev.binnacle.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.store.Permission;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code required-rights.txt} with what a member offers, and with whom it serves. */
class RequiredRightsTest {
    private static final List<String> RIGHTS = List.of("nothing", "user", "read", "write", "readwrite", "root");
    private static final String REFUSAL = "(?s).*(permission denied|user name is empty|invalid auth token).*";

    /** Requests for the key k, which has the lease 7. A method that is not listed gets an empty request. */
    private static final Map<String, String> REQUESTS = Map.of(
            "KV/(Range|RangeStream|Put|DeleteRange)|Lock/Unlock", "key: 'k'",
            "KV/Txn", "success { request_range { key: 'k' } }",
            "Watch/Watch", "create_request { key: 'k' }",
            "Lease/Lease(Revoke|KeepAlive)", "ID: 7",
            "Lease/LeaseTimeToLive", "ID: 7 keys: true",
            "Auth/UserAdd", "name: 'bob'",
            "Lock/Lock|Election/(Campaign|Leader|Observe)", "name: 'k'",
            "Election/(Proclaim|Resign)", "leader { key: 'k' rev: 1 }");

    record Row(String right, String method, List<String> paths) {}

    private static List<Row> rows() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/required-rights.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +")))
                .map(words -> new Row(words.get(0), words.get(1), words.subList(2, words.size())))
                .toList();
    }

    static Stream<Row> methods() throws IOException {
        return rows().stream().filter(row -> !row.method.equals("HTTP"));
    }

    private static Stream<MethodDescriptor<?, ?>> methodsOf(SteppedServer server) {
        return server.services.definitions().stream().map(ServedMethod::descriptor);
    }

    private static String nameOf(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().replaceFirst(".*\\.", "");
    }

    @Test
    void every_method_has_an_entry() throws IOException {
        assertThat(methodsOf(new SteppedServer()).map(RequiredRightsTest::nameOf))
                .containsExactlyInAnyOrderElementsOf(methods().map(Row::method).toList());
    }

    @Test
    void every_path_of_the_gateway_leads_to_the_method_of_its_entry() throws IOException {
        assertThat(Routes.METHODS.entrySet().stream().map(route -> route.getKey() + " " + nameOf(route.getValue())))
                .containsExactlyInAnyOrderElementsOf(methods()
                        .flatMap(row -> row.paths.stream().map(path -> path + " " + row.method))
                        .toList());
    }

    @Test
    void every_path_in_a_class_that_answers_http_has_an_entry() throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> ofClients = Files.walk(Path.of("src/main/java"));
                Stream<Path> ofPeers = Files.walk(Path.of("../node/src/main/java"))) {
            for (Path file : Stream.concat(ofClients, ofPeers)
                    .filter(Files::isRegularFile)
                    .toList()) {
                String source = Files.readString(file);
                if (source.contains("HttpResponse") || source.contains("HttpExchange")) {
                    Pattern.compile("\"(/[a-z][^\" ]*)\"")
                            .matcher(source)
                            .results()
                            .forEach(path -> found.add(path.group(1)));
                }
            }
        }
        found.removeAll(Set.of("/v3", "/v3/", "/v3beta/"));

        assertThat(found)
                .hasSameElementsAs(rows().stream()
                        .filter(row -> row.method.equals("HTTP"))
                        .flatMap(row -> row.paths.stream())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("methods")
    @Tag("full")
    void a_method_serves_exactly_those_who_have_its_right(Row row) throws IOException {
        for (String right : RIGHTS) {
            boolean isAllowed = RIGHTS.indexOf(right) >= RIGHTS.indexOf(row.right)
                    && !(right.equals("write") && row.right.equals("read"));
            String answer = answerOf(serverFor(right), row);
            assertThat(answer.matches(REFUSAL))
                    .as("a caller with the right %s gets %s", right, answer)
                    .isEqualTo(!isAllowed);
        }
    }

    /**
     * The change is applied only when the member first asks its leader, as on a member that is behind. A watch begins
     * without that, because its events are judged.
     */
    @ParameterizedTest
    @MethodSource("methods")
    void a_member_that_is_behind_refuses_the_token_of_an_old_password(Row row) throws IOException {
        SteppedServer server = serverFor("root");
        server.member.requestExecutor = request -> {
            server.member.requestExecutor = server.requests;
            server.member.applyNow(
                    server.member.view().authState().asRoot(new AuthCommand.ChangePassword("root", new byte[1])));
            server.requests.execute(request);
        };
        boolean isServed =
                row.right.equals("nothing") || row.method.matches("Maintenance/Status|Cluster/MemberList|Watch/Watch");

        String answer = answerOf(server, row);

        assertThat(answer.contains("invalid auth token")).as(answer).isEqualTo(!isServed);
    }

    private static SteppedServer serverFor(String right) {
        SteppedServer server = new SteppedServer();
        server.apply(new Command.LeaseGrant(7, 60));
        server.put("k", "v", 7);
        if (right.contains("read") || right.equals("write")) {
            server.logInWith(Permission.Kind.valueOf(right.toUpperCase(Locale.ROOT)), "k", "l");
        } else {
            server.logInWith(Permission.Kind.READWRITE, "other", "");
        }
        if (right.equals("root")) {
            server.logIn("root");
        } else if (right.equals("nothing")) {
            server.token = "";
        }
        return server;
    }

    @SuppressWarnings("unchecked") // the request is built from the prototype of the method
    private static String answerOf(SteppedServer server, Row row) throws IOException {
        var method = (ServedMethod<Object, Object>) server.services.definitions().stream()
                .filter(each -> nameOf(each.descriptor()).equals(row.method))
                .findFirst()
                .orElseThrow();
        Message.Builder request = method.parser().newMessage();
        for (Map.Entry<String, String> text : REQUESTS.entrySet()) {
            if (row.method.matches(text.getKey())) {
                TextFormat.merge(text.getValue(), request);
            }
        }
        var call = server.call(method.descriptor(), request.build());
        return call.outcome() + " " + call.responses();
    }
}
