package org.milena.sql.engine.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Position;
import org.milena.testing.SecondTier;

/** The allow lists, and the messages and positions of errors. No job runs. */
@SecondTier
class StatementsTest {
    private static TestTopics topics;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        topics = new TestTopics(directory);
        topics.create("orders", 1);
        topics.sendOrders("orders", 0, 3);
    }

    @AfterAll
    static void stop() {
        topics.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ADD JAR 'a.jar'                                                  | ADD        | cannot start with ADD
            CREATE FUNCTION f AS 'a.B'                                       | CREATE     | cannot start with CREATE FUNCTION
            CREATE TEMPORARY TABLE t AS SELECT 1                             | CREATE     | cannot start with CREATE TEMPORARY
            CREATE TABLE t (a INT) WITH ('connector' = 'filesystem')         | CREATE     | Every topic is a table already
            CREATE STREAM s AS SELECT 1                                      | STREAM     | ksqlDB
            SET 'a' = 'b'                                                    | SET        | cannot start with SET
            DROP TABLE orders                                                | DROP       | cannot start with DROP
            COMPILE PLAN 'p.json' FOR INSERT INTO orders SELECT 1            | COMPILE    | cannot start with COMPILE
            INSERT OVERWRITE orders SELECT 1                                 | INSERT     | cannot start with INSERT OVERWRITE
            SELECT 1; SELECT 2                                               | ;          | one statement at a time
            SELECT * FROM orders /*+ OPTIONS('topic' = 'other') */           | OPTIONS    | hint OPTIONS
            SELECT /*+ STATE_TTL('o' = '1d'), `options`('a' = 'b') */ 1      | `options`  | hint OPTIONS
            SELECT CAST(id AS RAW /* x */ ('a.B', 'AA==')) FROM orders       | RAW        | names a Java class
            SELECT CAST(NULL AS STRUCTURED<'a.B', x INT>)                    | STRUCTURED | names a Java class
            SELECT `object_of`('a.B', 'x', 1)                                | `object_of`| function OBJECT_OF
            SELECT PRINT('a', id) FROM orders                                | PRINT      | function PRINT
            SELECT * FROM ML_PREDICT(TABLE orders, MODEL m, DESCRIPTOR(id))  | ML_PREDICT | function ML_PREDICT
            """)
    void refusesWhatIsNotOnTheLists(String statement, String marked, String message) {
        assertError(statement, ErrorCode.NOT_ALLOWED, marked, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT price FROM orders                                          | price     | There is no column price.
            SELECT ID FROM orders                                             | ID        | Did you mean id?
            SELECT * FROM missing                                             | missing   | There is no table missing
            SELECT customer, amount FROM orders GROUP BY customer             | amount    | amount must be in GROUP BY
            SELECT nothing(id) FROM orders                                    | nothing(id) | There is no function nothing
            SELECT id FROM orders a, orders b                                 | id        | More than one table
            SELECT * FROM orders WHERE                                        | WHERE     | incomplete
            SELECT * FROM page-views                                          | -         | backticks
            SELECT "id" FROM orders                                           | "         | Double quotes
            SELECT 'a FROM orders                                             | '         | no closing quote
            SELECT * FROM orders EMIT CHANGES                                 | EMIT      | ksqlDB
            SELECT COUNT(*) FROM orders WINDOW TUMBLING (SIZE 1 MINUTE)       | WINDOW    | TUMBLE(TABLE
            CREATE TABLE t AS SELECT price FROM orders                        | price     | There is no column price.
            INSERT INTO orders SELECT price FROM orders                       | price     | There is no column price.
            """)
    void explainsAnErrorAtItsPosition(String statement, String marked, String message) {
        assertError(statement, ErrorCode.INVALID_STATEMENT, marked, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT a.id FROM orders a JOIN orders FOR SYSTEM_TIME AS OF a._timestamp b ON a.id = b.id | needs a compacted topic
            INSERT INTO orders SELECT id FROM orders                                                  | different numbers of columns
            SELECT NULL FROM orders                                                                   | Give NULL a type
            INSERT INTO orders SELECT * FROM orders                                                   | its own output
            CREATE TABLE t AS SELECT id FROM orders ORDER BY id DESC                                  | needs a LIMIT
            SELECT id FROM orders WHERE id = '1'                                                      | cannot be compared
            SELECT _timestamp + INTERVAL '120' SECOND FROM orders                                     | '120' SECOND(3)
            CREATE TABLE t WITH (VALUE_FORMAT = 'JSON') AS SELECT id FROM orders                      | in single quotes
            CREATE TABLE t WITH ('partitions' = 2) AS SELECT id FROM orders                           | in single quotes
            """)
    void namesTheRemedyForACommonMistake(String statement, String message) {
        assertThat(error(statement)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT id FROM shop.orders                                   | shop.orders
            SELECT o.id FROM orders o, shop.orders s                     | shop.orders
            SELECT 1 FROM orders o JOIN eu.shop.public.orders ON TRUE    | eu.shop.public.orders
            SELECT id FROM shop.order-2026.v1                            | shop.order-2026.v1
            SELECT id FROM shop.2026                                     | shop.2026
            SELECT 1 FROM TUMBLE(TABLE shop.orders, DESCRIPTOR(_timestamp), INTERVAL '1' DAY) | shop.orders
            INSERT INTO shop.orders SELECT * FROM orders                 | shop.orders
            """)
    void quotesATopicWithADot(String statement, String topic) {
        assertThat(error(statement)).hasMessageContaining("`" + topic + "`");
    }

    @Test
    void acceptsTheQuotedTopic() throws Exception {
        topics.create("shop.orders", 1);
        topics.sendOrders("shop.orders", 0, 1);
        assertThat(check("SELECT id FROM `shop.orders`").get("sources").toString()).isEqualTo("[\"shop.orders\"]");
        assertThat(error("SELECT EXTRACT(DAY FROM o.value) FROM orders o")).hasMessageNotContaining("`o.value`");
    }

    @Test
    void countsLinesAndColumnsThroughComments() {
        assertThat(error("-- first\r\nSELECT /* a\n b */ id,\n\tprice FROM orders;").position()).isEqualTo(new Position(4, 2, 4, 6));
    }

    @Test
    void acceptsListedWordsInTextAndComments() {
        JsonNode result = check("SELECT UPPER('RAW(; /*+ OPTIONS') AS `a;b`, id FROM orders -- PRINT(\n WHERE id IN (1, 2);");
        assertThat(result.get("kind").asText()).isEqualTo("SELECT");
        assertThat(result.get("columns").findValuesAsText("name")).containsExactly("a;b", "id");
        assertThat(result.get("sources").toString()).isEqualTo("[\"orders\"]");
    }

    @Test
    void acceptsTheSuggestedIntervals() {
        assertThat(check("SELECT _timestamp + INTERVAL '120' SECOND(3), _timestamp + INTERVAL '120' DAY(3) FROM orders").get("columns")).hasSize(2);
    }

    @Test
    void checkingCreatesNothing() throws Exception {
        JsonNode result = check("CREATE TABLE costly WITH ('value.format' = 'json') AS SELECT id FROM orders WHERE amount > 3");
        assertThat(result.get("kind").asText()).isEqualTo("CREATE_TABLE_AS");
        assertThat(result.get("sink").asText()).isEqualTo("costly");
        assertThat(topics.admin().listTopics().names().get()).doesNotContain("costly");
    }

    @Test
    void refusesAnotherConnector() {
        assertThat(error("CREATE TABLE t WITH ('connector' = 'filesystem', 'path' = 'out') AS SELECT id FROM orders")).hasMessageMatching(
                ".*(connector|path).*");
    }

    @Test
    void limitsTheSizeOfAStatement() {
        assertThat(error("SELECT 1" + " ".repeat(Planner.MAX_STATEMENT_LENGTH)).code()).isEqualTo(ErrorCode.LIMIT);
        assertThat(error("SELECT " + "(".repeat(30_000) + "1" + ")".repeat(30_000))).hasMessageContaining("nested too deeply");
    }

    private static void assertError(String statement, ErrorCode code, String marked, String message) {
        EngineException error = error(statement);
        assertThat(error).hasMessageContaining(message);
        assertThat(error.code()).isEqualTo(code);
        assertThat(statement.substring(error.position().column() - 1, error.position().endColumn())).isEqualTo(marked);
    }

    private static EngineException error(String statement) {
        return catchThrowableOfType(EngineException.class, () -> check(statement));
    }

    private static JsonNode check(String statement) {
        return TestEngine.shared().call("check", Map.of("session", topics.session(), "statement", statement));
    }
}
