package dev.binnacle.system.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.conventions.SourceTree;
import dev.binnacle.diagnosis.DiagnosedMetric;
import dev.binnacle.diagnosis.FindingKind;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.RequestValidator.RequestError;
import dev.binnacle.transport.HandshakeRefusal;
import io.grpc.Status;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator who searches the manual for the words of a refusal, a warning or a finding finds them. */
class TroubleshootingPageTest {
    private static final String EXPLANATIONS =
            "impl/replication/src/main/resources/dev/binnacle/replication/config/explanations.properties";
    private static final String NODE = "impl/node/src/main/java/dev/binnacle/node/";

    private static final Set<Status.Code> MISTAKES_OF_THE_CALLER = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.FAILED_PRECONDITION,
            Status.Code.NOT_FOUND,
            Status.Code.OUT_OF_RANGE,
            Status.Code.UNIMPLEMENTED);

    private final String page = read("docs/operating/troubleshooting.md");

    private static String read(String file) {
        return SourceTree.read(SourceTree.ROOT.resolve(file));
    }

    private static List<String> matchesIn(String file, String regex) {
        List<String> found = Pattern.compile(regex)
                .matcher(file.equals(EXPLANATIONS) ? explanations() : read(file))
                .results()
                .map(match -> match.group(1).strip())
                .toList();
        assertThat(found).as("matches of %s in %s", regex, file).isNotEmpty();
        return found;
    }

    /** With each text on one line. */
    private static String explanations() {
        return read(EXPLANATIONS).replaceAll("\\\\\n *", "");
    }

    private List<String> missingOf(Stream<String> texts) {
        return texts.filter(text -> !page.contains(text)).distinct().toList();
    }

    @Test
    void every_error_about_the_state_of_the_cluster_is_on_the_page() throws IllegalAccessException {
        List<Status> errors = new ArrayList<>();
        Arrays.stream(StoreError.values()).map(EtcdErrors::of).forEach(errors::add);
        Arrays.stream(RequestError.values()).map(EtcdErrors::of).forEach(errors::add);
        Arrays.stream(RequestFailure.values()).map(EtcdErrors::of).forEach(errors::add);
        for (Field field : EtcdErrors.class.getDeclaredFields()) {
            if (field.getType() == Status.class) {
                field.setAccessible(true);
                errors.add((Status) field.get(null));
            }
        }

        // What follows a semicolon is the remedy.
        assertThat(missingOf(errors.stream()
                        .filter(error -> !MISTAKES_OF_THE_CALLER.contains(error.getCode()))
                        .map(error -> String.valueOf(error.getDescription())
                                .replaceAll("^etcdserver: (request timed out, )?|;.*", ""))))
                .isEmpty();
    }

    @Test
    void every_refusal_between_members_is_on_the_page() {
        List<String> ofDataDirs = matchesIn(EXPLANATIONS, "is refused, because ([^.:]+)");

        assertThat(missingOf(Stream.concat(
                        Arrays.stream(HandshakeRefusal.values()).map(HandshakeRefusal::description),
                        ofDataDirs.stream())))
                .isEmpty();
    }

    @Test
    void every_reason_why_a_member_cannot_heal_is_on_the_page() {
        List<String> obstacles = matchesIn(EXPLANATIONS, "this member has lost its data; (.*)");

        assertThat(obstacles)
                .hasSize(5)
                .allSatisfy(obstacle -> assertThat(obstacle.split("[{},.;]"))
                        .anyMatch(words -> words.length() > 30 && page.contains(words.strip())));
    }

    @Test
    void the_reasons_for_waiting_in_the_manual_are_words_that_a_member_logs() {
        String messages =
                explanations() + read("impl/datadir/src/main/java/dev/binnacle/datadir/restore/InitialRestore.java");

        assertThat(matchesIn("docs/concepts/founding.md", "(?m)^\\| `([^`]+ [^`]+)`"))
                .allMatch(messages::contains);
    }

    @Test
    void every_condition_that_a_member_logs_is_on_the_page() {
        assertThat(missingOf(
                        matchesIn(NODE + "monitoring/ConditionMonitor.java", "\\(\\) ->\\s*\"([^\":,]+)").stream()))
                .isEmpty();
    }

    @Test
    void every_finding_is_in_the_manual_and_has_an_alert() {
        List<String> codes =
                Arrays.stream(FindingKind.values()).map(FindingKind::code).toList();

        assertThat(matchesIn("docs/operating/diagnose.md", "(?m)^\\| `([a-z-]+)` \\| [A-Z\\[]"))
                .containsExactlyElementsOf(codes);
        assertThat(matchesIn("impl/distribution/src/main/package/conf/prometheus-alerts.yml", "finding: ([a-z-]+)"))
                .hasSameElementsAs(codes);
    }

    @Test
    void every_metric_of_our_own_that_the_rules_read_is_in_the_manual() {
        String pages = read("docs/operating/monitoring.md") + read("docs/operating/continuous-backup.md");

        assertThat(Arrays.stream(DiagnosedMetric.values())
                        .map(DiagnosedMetric::metricName)
                        .filter(name -> name.startsWith("binnacle_")))
                .allMatch(pages::contains);
    }
}
