package dev.binnacle.checker.reference;

import static dev.binnacle.checker.reference.JepsenRuns.WITHOUT_MARKS;
import static dev.binnacle.checker.reference.JepsenRuns.WITH_MARKS;
import static dev.binnacle.checker.reference.JepsenRuns.assertEachFile;
import static dev.binnacle.checker.reference.JepsenRuns.assertFiles;

import dev.binnacle.checker.Verdict;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run must show, and what its errors mean, in each file that Jepsen writes; see {@link JepsenRuns}. */
class RunsOfJepsenTest {
    private static final String STORED = "[0 write 2 ok][0 read nil ok 2]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register           | [0 write 1 fail][1 write 2 info][0 read nil ok]                | [0 read nil ok 2]
            cas-register       | [0 read nil ok][0 cas [1 2] fail nil precondition-failed][0 write 1 ok] | [0 cas [1 2] ok]
            versioned-register | [0 read nil ok][0 write [nil 1] info]                          | [1 read nil ok [1 1]]
            key-value          | [0 get nil ok ""][0 append "a" ok]                             | [0 get nil ok "a"]
            multi-register     | [0 txn [[w x 1][r x nil]] ok [[w x 1][r x 1]]]                 | [0 txn [[r x nil]] ok [[r x 1]]]
            list-append        | [0 txn [[r x nil]] ok][1 txn [[append x 1]] info]              | [0 txn [[r x nil]] ok [[r x [1]]]]
            set                | [0 read nil ok []][0 add 1 ok]                                 | [0 contains 1 ok true]
            counter            | [1 add 1 info][0 read nil ok 0]                                | [0 read nil ok 1]
            counter            | [0 inc nil ok 1]                                               | [0 inc nil ok 2]
            stack              | [0 pop nil ok][0 push 1 ok]                                    | [0 pop nil ok 1]
            queue              | [0 drain nil ok []][0 enqueue 1 ok]                            | [0 drain nil ok [1]]
            unordered-queue    | [1 enqueue 1 info][0 dequeue nil ok]                           | [0 dequeue nil ok 1]
            mutex              | [0 acquire nil ok][1 acquire nil fail]                         | [0 release nil ok]
            fenced-lock        | [0 acquire nil ok 1][0 release 1 ok]                           | [0 acquire nil ok 2]
            lease              | [1 grant nil info][0 alive nil ok false]                       | [0 alive nil ok true]
            bank               | [0 read nil ok [1 1]][1 transfer 1 info][0 read nil ok [1 1]]  | [0 read nil ok [2 0]]
            long-fork          | [0 txn [[r x nil][r y nil]] ok][0 txn [[r x nil][r y nil]] ok] | [0 txn [[w x 1]] ok][0 txn [[r x nil]] ok [[r x 1]]]
            set-full           | [1 broadcast 1 info][0 read nil ok []]                         | [0 read nil ok [1]]
            eventual-counter   | [1 add 1 info][0 read nil ok 0]                                | [0 read nil ok 1]
            monotonic          | [0 read nil ok 0][1 inc nil info][0 read nil ok 0]             | [0 read nil ok 1]
            causal             | [1 write 1 info][0 read nil ok]                                | [0 read nil ok 1]
            """)
    void a_run_passes_only_once_it_shows_a_stored_write(String model, String run, String more) throws IOException {
        assertEachFile(model, run, Verdict.UNDECIDED, "no write is shown to be stored");
        assertEachFile(model, run + more, Verdict.LINEARIZABLE, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail", "info"})
    void a_run_whose_final_reads_do_not_succeed_does_not_pass(String type) throws IOException {
        String run = "[0 broadcast 1 ok][1 read nil ok [1]][0 broadcast 2 ok][1 read nil ok [1 2]]";

        assertEachFile("", run + "[1 final nil " + type + "]", Verdict.UNDECIDED, "no final read has succeeded");
        assertEachFile("", run + "[1 final nil " + type + "][0 final nil ok [1 2]]", Verdict.LINEARIZABLE, "");
    }

    @Test
    void a_late_read_does_not_become_final_because_the_final_one_has_failed() throws IOException {
        String run = "[0 add 1 ok][1 read nil ok 0][1 final nil fail][0 final nil ok 1]";

        assertEachFile("g-counter", run, Verdict.LINEARIZABLE, "");
    }

    @Test
    void a_file_without_the_marks_does_not_pass_a_wrong_final_read() throws IOException {
        String run = "[0 broadcast 1 ok][1 final nil ok []][0 final nil ok [1]]";

        assertFiles(WITH_MARKS, "", run, Verdict.VIOLATION, "A final read");
        assertFiles(WITHOUT_MARKS, "", run, Verdict.UNDECIDED, "check history.edn");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[1 read nil fail nil [key-does-not-exist \"absent\"]]",
                "[1 read nil fail nil [20 \"no key\"]]",
                "[1 read nil fail nil not-found]",
                "[1 cas [7 8] fail nil not-found]",
                "[1 cas [2 8] fail nil [key-does-not-exist nil]]"
            })
    void an_absent_key_is_an_observation(String failure) throws IOException {
        assertEachFile("", failure + STORED, Verdict.LINEARIZABLE, "");
        assertEachFile("", STORED + failure, Verdict.VIOLATION, "counts as a read of nil");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key-value        | [0 put "a" ok][0 get nil ok "a"]     | [0 get nil fail nil not-found]
            set              | [0 add 1 ok][0 read nil ok [1]]      | [0 read nil fail nil not-found]
            set-full         | [0 add 1 ok][0 read nil ok [1]]      | [0 read nil fail nil not-found]
            counter          | [0 add 1 ok][0 read nil ok 1]        | [0 read nil fail nil not-found]
            eventual-counter | [0 add 1 ok][0 read nil ok 1]        | [0 read nil fail nil not-found]
            causal           | [0 write 1 ok][0 read nil ok 1]      | [0 read nil fail nil not-found]
            register         | [0 write 1 ok][0 read nil ok 1]      | [0 read nil fail nil not-found]
            cas-register     | [0 write 1 ok][0 read nil ok 1]      | [0 cas [1 2] fail nil [precondition-failed "3"]]
            cas-register     | [0 write 1 ok][0 read nil ok 1]      | [0 cas [1 2] fail nil [22 "3"]]
            queue            | [0 enqueue 1 ok][0 enqueue 2 ok][0 dequeue nil ok 1] | [0 dequeue nil fail nil empty]
            """)
    void an_error_that_fits_the_initial_state_is_wrong_after_a_write(String model, String run, String failure)
            throws IOException {
        assertEachFile(model, failure + run, Verdict.LINEARIZABLE, "");
        assertEachFile(model, run + failure, Verdict.VIOLATION, "");
    }

    @Test
    void a_key_exists_only_after_a_write() throws IOException {
        String failure = "[1 write 5 fail nil [key-already-exists \"\"]]";

        assertEachFile("", STORED + failure, Verdict.LINEARIZABLE, "");
        assertEachFile("", failure + STORED, Verdict.VIOLATION, "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "net-timeout",
                "node-not-found",
                "not-supported",
                "temporarily-unavailable",
                "malformed-request",
                "crash",
                "abort",
                "txn-conflict"
            })
    void other_errors_say_nothing_about_the_state(String name) throws IOException {
        String error = " fail nil [" + name + " \"not-found\"]]";

        assertEachFile("", STORED + "[1 read nil" + error + "[1 cas [2 3]" + error, Verdict.LINEARIZABLE, "");
    }

    @Test
    void a_cas_that_fails_without_an_error_may_have_compared() throws IOException {
        assertEachFile("", STORED + "[1 cas [1 3] fail]", Verdict.LINEARIZABLE, "");
        assertEachFile("", STORED + "[1 cas [2 3] fail]", Verdict.UNDECIDED, "Record the :error");
        assertEachFile("", STORED + "[1 cas [2 3] fail][1 write 4 fail]", Verdict.LINEARIZABLE, "");
        assertEachFile("", STORED + "[1 cas [2 3] fail][1 read nil ok 3]", Verdict.VIOLATION, "");
    }

    @Test
    void a_read_that_fails_without_an_error_shows_that_the_test_records_none() throws IOException {
        assertEachFile("", STORED + "[1 read nil fail][1 cas [2 3] fail]", Verdict.LINEARIZABLE, "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register       | [0 write 2 ok][0 read nil ok 2][0 write 3 ok]      | read nil | 3
            key-value      | [0 put "a" ok][0 get nil ok "a"][0 append "b" ok]  | get nil  | "ab"
            multi-register | [0 txn [[w x 1]] ok][0 txn [[r x nil]] ok [[r x 1]]][0 txn [[w y 2]] ok] | txn [[r y nil]] | [[r y 2]]
            list-append    | [0 txn [[append x 1]] ok][0 txn [[r x nil]] ok [[r x [1]]]][0 txn [[append x 2]] ok] | txn [[r x nil]] | [[r x [1 2]]]
            bank           | [0 read nil ok [1 1]][0 transfer 1 ok][0 read nil ok [2 0]] | read nil | [2 0]
            causal         | [0 write 2 ok][0 read nil ok 2][0 write 3 ok]      | read nil | 3
            """)
    void a_write_must_be_seen_if_a_read_that_is_marked_as_final_has_tried(
            String model, String run, String read, String result) throws IOException {
        for (String failure : List.of("fail nil timeout", "info")) {
            String tried = run + "[1 final-" + read + " " + failure + "]";

            assertFiles(WITH_MARKS, model, tried, Verdict.UNDECIDED, "no final read");
            assertFiles(
                    WITH_MARKS, model, tried + "[2 final-" + read + " ok " + result + "]", Verdict.LINEARIZABLE, "");
            assertEachFile(model, run + "[1 " + read + " " + failure + "]", Verdict.LINEARIZABLE, "");
        }
    }
}
