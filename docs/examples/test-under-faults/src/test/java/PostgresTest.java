import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.binnacle.harness.Fault;
import dev.binnacle.harness.FaultTest;
import dev.binnacle.harness.Node;
import dev.binnacle.harness.Nodes;
import dev.binnacle.harness.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command. As PostgreSQL documents, repeatable read allows write skew, which the checker calls G2-item. */
class PostgresTest {
    @Test
    void repeatable_read_allows_write_skew() {
        String verdict = assertThrows(AssertionError.class, lists("repeatable read")::run).getMessage();

        System.out.println(verdict);
        assertTrue(verdict.startsWith("VIOLATION") && verdict.contains("G2-item"), verdict);
    }

    @Test
    void serializable_holds_under_kills() {
        lists("serializable").faults(Fault.kill("all")).run();
    }

    private static FaultTest<Connection> lists(String isolation) {
        return FaultTest.of(
                        Nodes.ofCommand(1, PostgresTest::server),
                        node -> DriverManager.getConnection("jdbc:postgresql://" + node.address("sql") + "/postgres?user=test"))
                .setUp(db -> db.createStatement().execute("create table if not exists lists (k bigint primary key, v bigint[])"))
                .operation((db, op) -> op.transaction(op.readsAndAppends(), steps -> execute(db, isolation, steps)))
                .noEffect(e -> e instanceof SQLException sql && List.of("40001", "40P01").contains(sql.getSQLState()))
                .model("list-append")
                .consistency("serializable");
    }

    private static void execute(Connection db, String isolation, List<Step> steps) throws SQLException {
        try (Statement sql = db.createStatement()) {
            sql.execute("begin isolation level " + isolation);
            for (Step step : steps) {
                if (step.isRead()) {
                    ResultSet row = sql.executeQuery("select v from lists where k = " + step.key());
                    step.returned(row.next() ? row.getArray(1).getArray() : null);
                } else {
                    sql.execute("insert into lists values (%s, '{%s}') on conflict (k) do update set v = lists.v || excluded.v"
                            .formatted(step.key(), step.value()));
                }
            }
            sql.execute("commit");
        }
    }

    /** The settings of the server, which refuses to run as root. Debian does not put its programs on the PATH. */
    private static List<String> server(Node node) {
        return List.of("sh", "-ec", """
                cd "$0"
                for programs in /usr/lib/postgresql/*/bin; do PATH=$programs:$PATH; done
                if [ "$(id -u)" = 0 ]; then chown nobody . && as="setpriv --reuid=nobody --regid=$(id -g nobody) --clear-groups"; fi
                [ -d data ] || $as initdb --username test --auth trust --no-locale data
                exec $as postgres -D "$0/data" -h 127.0.0.1 -p "$1" -k '' -c deadlock_timeout=20ms
                """, node.directory().toString(), "" + node.port("sql"));
    }
}
