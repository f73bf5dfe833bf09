package dev.binnacle.harness.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetSelectorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    leader            | n3
                    follower          | n5
                    follower,follower | n5 n1
                    leader,n4         | n3 n4
                    n3,follower       | n3 n5
                    one,one,leader    | n5 n1 n3
                    n9                | n5
                    minority          | n5 n1
                    majority          | n5 n1 n3
                    all               | n5 n1 n3 n2 n4
                    """)
    void keywords_select_members_and_none_twice(String expression, String expected) {
        List<String> shuffled = List.of("n5", "n1", "n3", "n2", "n4");

        assertThat(new TargetSelector(expression).select(shuffled, "n3")).containsExactly(expected.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({"leader, n1", "'leader,follower', n1 n2"})
    void an_unknown_leader_is_replaced_by_any_member(String expression, String expected) {
        assertThat(new TargetSelector(expression).select(List.of("n1", "n2", "n3"), ""))
                .containsExactly(expected.split(" ", -1));
    }
}
