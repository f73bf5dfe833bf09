package dev.binnacle.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.Checker;
import dev.binnacle.checker.report.Report.Symptom;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report tells when each thing has gone wrong, and its page does not bury that. */
class CauseOnThePageTest {
    private final List<String> lines = new ArrayList<>();

    @TempDir
    private Path directory;

    /** Each call begins after the last one has returned, so its number is its place here. */
    private void add(String client, String fields, String outcome) {
        int callNs = 10 * lines.size();
        String end = outcome.equals("info") ? "" : ",'return':" + (callNs + 5);
        lines.add("{'client':'" + client + "'," + fields + ",'call':" + callNs + end + ",'outcome':'" + outcome + "'}");
    }

    private void add(String fields) {
        add("a", fields, "ok");
    }

    private Report check(String model) throws Exception {
        String header = "{'format':'binnacle-history','version':1,'model':'" + model + "'}\n";
        return Checker.report(Files.writeString(
                directory.resolve("history.jsonl"), (header + String.join("\n", lines)).replace('\'', '"')));
    }

    @Test
    void a_loss_lies_between_the_last_call_that_knew_the_element_and_the_next_read() throws Exception {
        add("'f':'add','value':1");
        add("'f':'read','result':[1]");
        add("'f':'read','result':[]");
        add("'f':'add','value':2");
        add("'f':'read','result':[],'final':true");

        assertThat(check("set-full").core().symptoms())
                .containsExactly(new Symptom("lost", 1, 2), new Symptom("lost", 3, 4));
    }

    @Test
    void each_of_many_losses_is_a_symptom_and_the_newest_are_the_core() throws Exception {
        IntStream.range(0, 30).forEach(value -> add("'f':'add','value':" + value));
        add("'f':'read','result':[],'final':true");

        Report.Core core = check("set-full").core();

        assertThat(core.symptoms()).hasSize(30);
        assertThat(core.operations())
                .isEqualTo(IntStream.rangeClosed(20, 30).boxed().toList());
    }

    @Test
    void a_duplicate_leads_to_its_addition() throws Exception {
        add("'f':'add','value':1");
        add("'f':'add','value':2");
        add("'f':'read','result':[1,1,2]");

        assertThat(check("set-full").core().symptoms()).containsExactly(new Symptom("duplicated", 0, 2));
    }

    @Test
    void each_lost_message_leads_to_its_send() throws Exception {
        add("'f':'enqueue','value':1");
        add("'f':'enqueue','value':2");
        add("'f':'enqueue','value':3");
        add("'f':'drain','result':[2]");

        assertThat(check("total-queue").core().symptoms())
                .containsExactly(new Symptom("lost", 0, 3), new Symptom("lost", 2, 3));
    }

    @Test
    void a_stale_read_leads_to_the_write_that_it_has_missed() throws Exception {
        add("'f':'write','value':1");
        add("'f':'write','value':2");
        add("'f':'read','result':1");

        assertThat(check("register").core().symptoms()).containsExactly(new Symptom("impossible result", 1, 2));
    }

    @Test
    void the_sessions_of_a_client_share_its_lane() throws Exception {
        add("b", "'f':'write','value':1", "info");
        add("b#2", "'f':'write','value':2", "info");
        add("b#3", "'f':'write','value':3", "ok");
        add("a", "'f':'read','result':3", "ok");

        LaneAssignment lanes = LaneAssignment.of(check("register").timeline());

        assertThat(lanes.names()).containsExactly("client a", "client b");
        assertThat(IntStream.range(0, 4).map(lanes::lane)).containsExactly(1, 1, 1, 0);
    }

    @Test
    void clients_that_only_look_like_sessions_keep_their_lanes() throws Exception {
        lines.add("{'client':'a#1','f':'write','value':1,'call':0,'return':9,'outcome':'ok'}");
        lines.add("{'client':'a#2','f':'read','result':1,'call':1,'return':8,'outcome':'ok'}");

        assertThat(LaneAssignment.of(check("register").timeline()).names()).containsExactly("client a#1", "client a#2");
    }
}
