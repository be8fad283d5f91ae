package org.milena.sql.engine.rewrite;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.QueryBatches;
import org.milena.sql.engine.QueryBatches.Outcome;
import org.milena.sql.engine.QueryBatches.Rows;
import org.milena.sql.engine.statement.Planner;
import org.milena.sql.engine.statement.Select;
import org.milena.sql.message.PlanAudit;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.sql.protocol.Settings;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** Shows each fault of {@code faults.txt} with its correction switched off. A failure means that Flink may no longer need that correction. */
@LongRun
@SecondTier
class FlinkFaultsTest {
    private static final String EXPLAIN = "EXPLAIN ";

    /** A statement that goes wrong without the named corrections. */
    record Fault(Set<String> corrections, Case example) {
        static List<Fault> all() throws IOException {
            return Case.lines("faults.txt").stream().map(line -> line.split(": ", 2))
                    .map(parts -> new Fault(Set.of(parts[0].split(" ")), Case.parse(parts[1]))).toList();
        }

        boolean needsJob() {
            return !example.query().startsWith("CREATE") && !example.query().startsWith(EXPLAIN);
        }

        Planner planner(Settings settings) {
            return new Planner(settings, step -> new ReducedStep(step, corrections));
        }
    }

    @Test
    void flinkStillNeedsEachCorrection(@TempDir Path broker, @TempDir Path engine) throws Exception {
        SoftAssertions all = new SoftAssertions();
        try (Database database = new Database(); Warehouse warehouse = new Warehouse(broker);
                QueryBatches batches = new QueryBatches(engine, "hashmap")) {
            Session session = warehouse.withCarts();
            for (Fault fault : Fault.all().stream().filter(each -> !each.needsJob()).toList()) {
                all.assertThat(describePlan(fault.planner(batches.settings()), session, fault.example().query())).as("%s", fault)
                        .contains(fault.example().message());
            }
            // A job takes its operators' guards from its first query, so a query without one of them needs a job of its own.
            for (boolean guarded : List.of(true, false)) {
                List<Fault> faults = Fault.all().stream().filter(each -> each.needsJob() && guarded != each.corrections().contains("top_sizes"))
                        .toList();
                List<Outcome> outcomes = batches.run(faults.stream().<Supplier<Select>>map(fault ->
                        () -> fault.planner(batches.settings()).select(session, fault.example().query(), QueryOptions.DEFAULT)).toList());
                for (int i = 0; i < faults.size(); i++) {
                    checkOutcome(all, faults.get(i), outcomes.get(i), database);
                }
            }
        }
        all.assertAll();
    }

    private static String describePlan(Planner planner, Session session, String statement) {
        try {
            return statement.startsWith(EXPLAIN) ? planner.explain(session, statement.substring(EXPLAIN.length()), QueryOptions.DEFAULT).plan()
                    : PlanAudit.warnings(planner.compile(session, statement, QueryOptions.DEFAULT).plan()).toString();
        } catch (EngineException e) {
            return e.getMessage();
        }
    }

    private static void checkOutcome(SoftAssertions all, Fault fault, Outcome outcome, Database database) throws Exception {
        System.out.println("Without " + fault.corrections() + ": " + outcome);
        if (fault.example().message() != null) {
            all.assertThat(outcome.toString()).as("%s", fault).contains(fault.example().message());
        } else {
            all.assertThat(outcome).as("%s", fault).isInstanceOf(Rows.class);
            all.assertThat(Database.text(outcome)).as("%s", fault).isNotEqualTo(database.answer(fault.example().inPostgreSql()));
        }
    }
}
