package org.milena.sql.engine.comparison;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.milena.broker.testing.TopicContents;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.message.PlanAudit;
import org.milena.sql.message.TimeAudit;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.testing.Wait;

/** Runs the scenario of one seed: each of its queries as a persistent query, and then as an interactive one. */
final class Trial {

    private static final String NEEDS_KEY = "so it needs a key";
    /** Flink fails to estimate the rows of some top-N queries over grouping sets. */
    private static final String PLANNER_FAULT = "Flink cannot plan the statement: java.lang.IndexOutOfBoundsException";
    /** Flink cannot decorrelate a subquery whose outer rows come from a temporal join. */
    private static final String OUTER_ROW = "Flink cannot plan this subquery's reference to the outer row";
    /** The reasons for which Check may refuse a generated statement. Any other refusal is a finding. */
    private static final List<String> ACCEPTED_REFUSALS = List.of(NEEDS_KEY, PLANNER_FAULT, OUTER_ROW);

    private final long seed;
    private final Scenario scenario;
    private final TestEngine engine;
    private final TestTopics kafka;
    private final Session session;
    private final Judge judge;
    private final Tally tally;
    /** The number of committed records in each topic. */
    private final Map<String, Integer> records = new HashMap<>();
    /** The producer whose open transaction has the second part of the data, or null after its commit. */
    private Producer<byte[], byte[]> pending;

    /** One way to run a stage. */
    private record Run(Scenario.Stage stage, String mode, String statement) {
        /** Returns the statement with a result topic that does not exist yet. */
        String repeatable() {
            return statement.replace("CREATE TABLE ", "CREATE TABLE another_");
        }
    }

    Trial(long seed, TestEngine engine, TestTopics kafka, Judge judge, Tally tally) {
        this.seed = seed;
        this.scenario = new Scenario(seed);
        this.engine = engine;
        this.kafka = kafka;
        this.session = TestEngine.session(kafka.connection().kafka().get("bootstrap.servers"), kafka.registry().url());
        this.judge = judge;
        this.tally = tally;
    }

    void run() throws Exception {
        try (Producer<byte[], byte[]> producer = kafka.producer(Map.of("transactional.id", "seed-" + seed, "transaction.timeout.ms", "900000"))) {
            write(producer);
            for (Scenario.Stage stage : scenario.stages()) {
                tally.count("queries");
                judge.execute("CREATE TEMP VIEW " + stage.topic() + " AS " + stage.query().postgreSql());
                boolean correct = persistent(stage);
                commitSecondPart();
                interactive(stage);
                if (!correct) {
                    return;
                }
            }
        }
    }

    /** The open transaction keeps the partitions from becoming idle, so no record is late however slow the machine is. */
    private void write(Producer<byte[], byte[]> producer) throws SQLException {
        producer.initTransactions();
        producer.beginTransaction();
        for (SourceTable table : scenario.tables()) {
            int schema = table.createTopic(kafka);
            table.records(0, kafka, schema).forEach(kafka::send);
            table.records(1, kafka, schema).forEach(producer::send);
            judge.execute(table.createStatement());
            judge.execute(table.insertStatement(0));
            records.put(table.name(), table.part(0).size());
        }
        producer.flush();
        pending = producer;
    }

    private void commitSecondPart() throws SQLException {
        if (pending != null) {
            pending.commitTransaction();
            pending = null;
            TopicContents.awaitMarkers(kafka.admin());
            for (SourceTable table : scenario.tables()) {
                judge.execute(table.insertStatement(1));
                records.put(table.name(), table.changes().size());
            }
        }
    }

    private void interactive(Scenario.Stage stage) throws SQLException {
        Relation query = stage.query();
        // A copy also selects the key and the timestamp, which are not compared.
        Run run = new Run(stage, "interactive", query.columns().contains(SourceTable.ID)
                ? "SELECT " + Relation.list(query.columns()) + " FROM " + stage.topic() : query.flink());
        try {
            compare(run, "result", Answers.ofQuery(engine.select(session, run.statement())));
        } catch (EngineException | AssertionError e) {
            failed(run, e);
        }
    }

    /** Returns whether the result topic is correct. */
    private boolean persistent(Scenario.Stage stage) throws Exception {
        return persistent(stage, stage.namesKey() && stage.query().key() != null);
    }

    private boolean persistent(Scenario.Stage stage, boolean namesKey) throws Exception {
        String options = namesKey ? " WITH ('key.columns' = '" + Relation.list(stage.query().key()) + "')" : "";
        Run run = new Run(stage, "persistent", "CREATE TABLE " + stage.topic() + options + " AS " + stage.query().flink());
        TestEngine.Query query;
        try {
            query = engine.persist(session, run.statement());
        } catch (EngineException e) {
            if (!namesKey && stage.query().key() != null && e.getMessage().contains(NEEDS_KEY)) {
                return persistent(stage, true);
            }
            failed(run, e);
            return false;
        }
        try {
            Stream.concat(PlanAudit.warnings(query.plan()).stream(), TimeAudit.warnings(query.plan(), run.statement()).stream())
                    .forEach(warning -> report(run, "flagged plan", warning.toString()));
            return follow(run, query);
        } catch (EngineException | AssertionError e) {
            report(run, "failed after Check", e.toString());
            return false;
        } finally {
            engine.drop(query);
        }
    }

    private boolean follow(Run run, TestEngine.Query query) throws Exception {
        Map<String, Integer> readBefore = Map.of();
        if (pending != null) {
            awaitOutput(query, records, false);
            if (!run.stage().timed() && !compare(run, "result of the first part", readResult(run.stage().topic()))) {
                return false;
            }
            if (scenario.resumes()) {
                engine.pause(query);
                Wait.until("the paused job has no metrics", () -> JobProgress.describe(query).isEmpty());
                engine.start(query, true, false);
                readBefore = Map.copyOf(records);
            }
            commitSecondPart();
        }
        Map<String, Integer> toRead = new HashMap<>(records);
        readBefore.forEach((topic, count) -> toRead.merge(topic, -count, Integer::sum));
        awaitOutput(query, toRead, run.stage().timed());
        return compare(run, "result", readResult(run.stage().topic()));
    }

    /** Waits until the output for all input is committed, without looking at that output. */
    private void awaitOutput(TestEngine.Query query, Map<String, Integer> input, boolean timed) {
        JobProgress.await(engine, query, "the sources have read " + input, () -> JobProgress.hasRead(query, input));
        JobProgress.await(engine, query, "the watermark has reached the sink",
                () -> !timed || JobProgress.watermark(query) >= SourceTable.COMPLETE.toEpochMilli());
        JobProgress.awaitCommit(engine, query);
    }

    private List<String> readResult(String topic) throws Exception {
        List<ConsumerRecord<byte[], byte[]>> result;
        synchronized (kafka) { // All trials share its consumer.
            result = kafka.read(topic);
        }
        records.put(topic, result.size());
        return Answers.ofRecords(kafka, topic, result);
    }

    private boolean compare(Run run, String what, List<String> rows) throws SQLException {
        Optional<String> difference = judge.difference(run.stage().query(), rows);
        difference.ifPresentOrElse(text -> report(run, "wrong " + what, text),
                () -> tally.count(run.mode() + ": correct " + what + (rows.isEmpty() ? " (no rows)" : "")));
        return difference.isEmpty();
    }

    /** Calls Check only after a failure, because planning is a large part of a trial's cost. */
    private void failed(Run run, Throwable failure) {
        try {
            engine.call(new EngineRequest.Check(session, run.repeatable(), QueryOptions.DEFAULT));
            report(run, "failed after Check", failure.toString());
        } catch (EngineException refusal) {
            ACCEPTED_REFUSALS.stream().filter(refusal.getMessage()::contains).findFirst().ifPresentOrElse(
                    reason -> tally.count(run.mode() + ": refused, \"" + reason + "\""),
                    () -> report(run, "refused unexpectedly, \"%.60s\"".formatted(refusal.getMessage().replaceAll("\\d+", "N")), failure.toString()));
        }
    }

    private void report(Run run, String outcome, String details) {
        StringBuilder text = new StringBuilder(details + "\n" + run.statement());
        Scenario.Stage first = scenario.stages().get(0);
        if (!first.equals(run.stage())) {
            text.append("\n-- ").append(first.topic()).append(" is the result of\n").append(first.query().flink());
        }
        text.append(scenario.resumes() ? "\n-- Paused and resumed after the first part" : "");
        text.append("\n-- PostgreSQL\n").append(run.stage().query().postgreSql());
        scenario.tables().forEach(table -> text.append("\n-- ").append(table));
        tally.report(seed, run.mode() + ": " + outcome, text + "\n-- Plan\n" + plan(run));
    }

    private String plan(Run run) {
        try {
            return engine.call(new EngineRequest.Explain(session, run.repeatable(), QueryOptions.DEFAULT)).plan();
        } catch (EngineException e) {
            return e.getMessage();
        }
    }
}
