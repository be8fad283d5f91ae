package org.milena.web.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ConnectorTest {

    private static final Connector SINK = Connector.of("orders", ConfigText.parseObject("""
            {"type":"sink","connector":{"state":"RUNNING","worker_id":"a"},"tasks":[
              {"id":2,"state":"FAILED","worker_id":"b","trace":"a.Outer: stopped\\n\\tat x\\nCaused by: a.Inner: no table\\n\\tat y"},
              {"id":0,"state":"RUNNING","worker_id":"a"},
              {"id":1,"state":"FAILED","worker_id":"a","trace":"a.Other: stopped\\nCaused by: a.Inner: no table"}]}"""),
            ConfigText.parseObject("""
                    {"config":{"connector.class":"a.b.JdbcSink","topics":"b, a,","errors.deadletterqueue.topic.name":" dlq"}}"""),
            ConfigText.parseObject("""
                    {"tasks":{"0":{"recordsPerSecond":1.5,"records":10,"lag":3},"2":{"lag":4}}}"""));

    @Test
    void aRunningConnectorWithFailedTasksIsShownAsFailed() {
        assertThat(SINK.state()).isEqualTo(State.RUNNING);
        assertThat(SINK.overallState()).isEqualTo(State.FAILED);
        assertThat(SINK.failedByCause()).extracting(Connector.FailedTasks::ids, failed -> failed.failure().rootCause())
                .containsExactly(tuple("1, 2", "Inner: no table"));
    }

    @Test
    void aRunningTaskThatCannotWriteIsShownAsBlocked() {
        Connector source = Connector.of("orders", ConfigText.parseObject("""
                {"connector":{"state":"RUNNING"},"tasks":[{"id":0,"state":"RUNNING"},{"id":1,"state":"RUNNING"}]}"""),
                JsonValue.EMPTY_JSON_OBJECT, ConfigText.parseObject("""
                        {"tasks":{"1":{"blockedTopic":"missing","blockedSeconds":12}}}"""));
        assertThat(source.overallState()).isEqualTo(State.BLOCKED);
        assertThat(source.blockedTasks()).extracting(Connector.Task::id, task -> task.blocked().topic()).containsExactly(tuple(1, "missing"));
    }

    @Test
    void sumsOnlyTheFiguresThatAreKnown() {
        assertThat(SINK.figures()).isEqualTo(new Figures(1.5, 10, 7, -1, -1));
    }

    @Test
    void aSinkLinksToItsTopicsGroupAndDeadLetters() {
        assertThat(SINK.subscribedTopics()).containsExactly("b", "a");
        assertThat(SINK.group()).isEqualTo("connect-orders");
        assertThat(SINK.deadLetterTopic()).isEqualTo("dlq");
        assertThat(SINK.hasDeadLetterHeaders()).isFalse();
    }

    @Test
    void aConnectorWithoutAStatusIsUnassigned() {
        Connector created = Connector.of("new", JsonValue.EMPTY_JSON_OBJECT, ConfigText.parseObject("{\"type\":\"source\"}"),
                JsonValue.EMPTY_JSON_OBJECT);
        assertThat(created.overallState()).isEqualTo(State.UNASSIGNED);
        assertThat(created.type()).isEqualTo("source");
        assertThat(created.firstFailure()).isNull();
    }

    @Test
    void theRootCauseIsTheInnermostExceptionWithAllItsLines() {
        Exception outer = new IllegalStateException("Exiting WorkerSinkTask", new IOException("ERROR: no relation\n  Position: 13"));
        outer.getCause().addSuppressed(new RuntimeException("while closing", new RuntimeException("unrelated")));
        StringWriter trace = new StringWriter();
        outer.printStackTrace(new PrintWriter(trace));
        assertThat(Failure.of(trace.toString()).rootCause()).isEqualTo("IOException: ERROR: no relation\n  Position: 13");
        assertThat(Failure.of("Task is being killed").rootCause()).isEqualTo("Task is being killed");
        assertThat(Failure.of("x".repeat(5000)).rootCause()).hasSize(1001);
    }
}
