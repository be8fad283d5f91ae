package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.sql.engine.QueryBatches;
import org.milena.sql.engine.QueryBatches.Outcome;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.statement.Planner;
import org.milena.sql.engine.statement.Select;
import org.milena.sql.message.PlanAudit;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** No part of a statement is ignored: each query of {@code clauses.txt} is answered as by PostgreSQL, or refused with a wording that is. */
@SecondTier
class ClausesTest {
    private static Warehouse warehouse;
    private static Session session;

    @BeforeAll
    static void start(@TempDir Path directory) {
        warehouse = new Warehouse(directory);
        session = warehouse.withCarts();
    }

    @AfterAll
    static void stop() {
        warehouse.close();
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusesWithAWordingThatWorks(Case refused) {
        assertThatThrownBy(() -> TestEngine.shared().call(new EngineRequest.Check(session, refused.query(), QueryOptions.DEFAULT)))
                .isInstanceOf(EngineException.class).hasMessageContaining(refused.message());
    }

    @Test
    void keepsNullElementsAndJoinConditions() {
        String query = "SELECT cents, n FROM carts o, UNNEST(o.lines) WITH ORDINALITY l (qty, cents, n) WHERE id = 2 "
                + "UNION ALL SELECT * FROM (SELECT id FROM carts) o JOIN UNNEST(ARRAY[7]) AS l ON id = 4";
        assertThat(TestEngine.shared().select(session, query)).map(row -> Warehouse.text(row.stream()))
                .containsExactlyInAnyOrder("null 1", "5 2", "1 3", "4 7");
    }

    @Test
    void storesAPlanWithUnnestThatIsNotFlagged() {
        String statement = "CREATE TABLE flat AS SELECT n, k, size FROM carts o, LATERAL (SELECT qty AS n FROM UNNEST(o.lines)), "
                + "LATERAL (SELECT k FROM UNNEST(o.prices) p (k, v)) LEFT JOIN UNNEST(o.sizes) WITH ORDINALITY s (size, place) ON TRUE";
        String plan = TestEngine.shared().call(new EngineRequest.Compile(session, statement, QueryOptions.DEFAULT)).plan();
        assertThat(PlanAudit.warnings(plan)).isEmpty();
    }

    @LongRun
    @Test
    void failsAtANullElementWhoseFieldsCannotBeNull() {
        assertThatThrownBy(() -> TestEngine.shared().select(session, "SELECT a FROM UNNEST(ARRAY[ROW(1, 2), NULL]) l (a, b)"))
                .hasMessageContaining("ARRAY_REMOVE");
    }

    @LongRun
    @Test
    void answersAsADatabase(@TempDir Path directory) throws Exception {
        List<Case> cases = cases().filter(each -> each.message() == null).toList();
        try (Database database = new Database(); QueryBatches batches = new QueryBatches(directory, "rocksdb")) {
            Planner planner = new Planner(batches.settings());
            List<Outcome> outcomes = batches.run(cases.stream()
                    .<Supplier<Select>>map(each -> () -> planner.select(session, each.query(), QueryOptions.DEFAULT)).toList());
            SoftAssertions all = new SoftAssertions();
            for (int i = 0; i < cases.size(); i++) {
                Case each = cases.get(i);
                all.assertThat(Database.text(outcomes.get(i))).as(each.query()).isEqualTo(database.answer(each.inPostgreSql()));
            }
            all.assertAll();
        }
    }

    static Stream<Case> refusals() throws IOException {
        return cases().filter(each -> each.message() != null);
    }

    private static Stream<Case> cases() throws IOException {
        return Case.lines("clauses.txt").stream().map(Case::parse);
    }
}
