package dev.binnacle.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every combination of the states of record, log and database. */
class StartRulesTest {
    private record Case(RecordState record, PartState log, PartState database, boolean forces) {
        Action action() {
            return StartRules.decide(record, log, database, forces);
        }

        boolean has(PartState state) {
            return log == state || database == state;
        }
    }

    private static List<Case> all() {
        List<Case> cases = new ArrayList<>();
        for (RecordState record : RecordState.values()) {
            for (PartState log : PartState.values()) {
                for (PartState database : PartState.values()) {
                    cases.add(new Case(record, log, database, false));
                    cases.add(new Case(record, log, database, true));
                }
            }
        }
        return cases;
    }

    @Test
    void nothing_is_decided_while_a_part_is_unreadable() {
        assertThat(all())
                .allSatisfy(each -> assertThat(each.action() == Action.TRY_AGAIN)
                        .isEqualTo(each.record == RecordState.UNREADABLE || each.has(PartState.UNREADABLE)));
    }

    @Test
    void a_member_never_runs_with_a_damaged_or_foreign_part() {
        assertThat(all())
                .filteredOn(each -> each.has(PartState.DAMAGED) || each.has(PartState.FOREIGN))
                .extracting(Case::action)
                .doesNotContain(Action.OPEN, Action.CREATE);
    }

    @Test
    void restored_data_is_never_replaced() {
        assertThat(all())
                .filteredOn(each -> each.record == RecordState.RESTORED)
                .extracting(Case::action)
                .doesNotContain(Action.HEAL);
    }

    @Test
    void a_member_that_has_run_gets_a_new_log_only_by_force() {
        assertThat(all())
                .filteredOn(each -> each.record == RecordState.IN_USE && !each.forces)
                .extracting(Case::action)
                .doesNotContain(Action.CREATE);
    }

    /** The first row of the manual that matches a case gives its action. */
    @Test
    void the_table_of_the_manual_is_this_function() throws IOException {
        List<String[]> rows = ManualTable.rowsOf("record");
        for (Case each : all()) {
            String[] row = rows.stream()
                    .filter(cells -> ManualTable.matches(cells[0], each.record)
                            && ManualTable.matches(cells[1], each.log)
                            && ManualTable.matches(cells[2], each.database))
                    .filter(cells -> each.forces || !cells[4].contains("--force-new-cluster"))
                    .findFirst()
                    .orElseThrow();
            assertThat(ManualTable.constantsIn(row[3]))
                    .as("%s", each)
                    .containsExactly(each.action().name());
        }
    }
}
