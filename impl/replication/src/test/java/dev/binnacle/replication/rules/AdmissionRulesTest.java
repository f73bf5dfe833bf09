package dev.binnacle.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.rules.AdmissionRules.Contact;
import dev.binnacle.replication.rules.AdmissionRules.Stake;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmissionRulesTest {
    /** The manual begins each cell with the name of the constant. */
    @Test
    void the_table_of_the_manual_is_this_function() throws IOException {
        List<String[]> rows = ManualTable.rowsOf("healing.md", "| contact | this member |");
        for (Contact contact : Contact.values()) {
            for (Stake stake : Stake.values()) {
                String[] row = rows.stream()
                        .filter(cells -> ManualTable.names(cells[0].split(":", -1)[0], contact))
                        .filter(cells -> ManualTable.names(cells[1], stake))
                        .findFirst()
                        .orElseThrow();

                assertThat(row[2])
                        .as("%s, %s", contact, stake)
                        .startsWithIgnoringCase(ManualTable.wordsOf(AdmissionRules.decide(contact, stake)));
            }
        }
    }
}
