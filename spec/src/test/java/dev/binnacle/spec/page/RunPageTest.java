package dev.binnacle.spec.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunPageTest {
    private static String pageOf(String steps) {
        return ScriptRun.of(Script.parse(steps.replace(';', '\n'))).page().html();
    }

    @Test
    void a_lost_message_differs_from_one_that_arrives() {
        assertThat(pageOf("timeout m1; deliver m1 m2"))
                .contains(
                        "[2,\"a vote request (term 1, empty log)\",\"arrives\"]",
                        "[3,\"a vote request (term 1, empty log)\",\"lost\"]");
    }

    @Test
    void of_two_equal_messages_the_arrow_begins_at_the_one_that_is_delivered() {
        assertThat(pageOf("timeout m1; timeout m1; deliver m1 m2 1")).contains("\"source\":[1,1]");
        assertThat(pageOf("timeout m1; timeout m1; deliver m1 m2 2")).contains("\"source\":[2,1]");
    }

    @Test
    void text_of_the_run_cannot_become_markup() {
        assertThat(pageOf("timeout m1 # </script><img src=x>"))
                .doesNotContain("<img")
                .contains("img src=x");
    }

    @Test
    void a_long_run_opens_with_the_removal_and_the_end_of_a_member_that_its_violation_names() {
        List<RunEvent> events = new ArrayList<>();
        for (String line : List.of(
                "2 start 1 0 0 0 - 1,2 - applied 0 1,2 = LEADER 1 0 0 0 2",
                "2 propose-change REMOVE 2 ; persist 1 - - 1 1x1 = LEADER 1 0 0 1 2",
                "2 persisted 1 ; membership 1 1 - = LEADER 1 0 1 1 2")) {
            events.add(new RunEvent(RunEvent.Kind.CORE, 1, 2, line, RunEvent.NONE));
        }
        events.add(new RunEvent(RunEvent.Kind.END, 2, 2, "ends: it was removed", RunEvent.NONE));
        for (int count = 0; count < 100; count++) {
            events.add(new RunEvent(RunEvent.Kind.FAULT, 3, 1, "pauses", RunEvent.NONE));
        }
        var verdict = new RunVerdict("Progress: m1 waits for m2", RunVerdict.AT_END, Optional.empty());

        assertThat(new RunPage(events, id -> (int) id, verdict, "").html()).contains("\"keySteps\":[1,2,3,100,");
    }

    @Test
    void a_long_run_opens_with_the_calls_that_its_violation_names() {
        List<RunEvent> events = new ArrayList<>();
        for (int client = 1; client <= 100; client++) {
            events.add(new RunEvent(RunEvent.Kind.REQUEST, client, 1, "get a", client));
            events.add(new RunEvent(RunEvent.Kind.RESPONSE, client, 1, "revision 2", client));
        }
        var verdict = new RunVerdict("Linearizable: client 9 missed client 3", RunVerdict.AT_END, Optional.empty());

        assertThat(new RunPage(events, id -> 1, verdict, "").html())
                .contains("\"keySteps\":[5,6,17,18]", "\"violationStep\":18}");
    }
}
