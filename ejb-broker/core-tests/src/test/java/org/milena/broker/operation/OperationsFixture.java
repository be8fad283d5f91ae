package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.testing.Wait;

/** Base class that starts a broker for each test. Tests call its operations in-process, and compare the results with Kafka's admin client. */
abstract class OperationsFixture {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");
    static final String BY_ANNA = " by User:anna from 192.0.2.7 through console: ";

    @TempDir
    Path dir;
    EmbeddedBroker broker;
    Admin admin;
    Logged audit;

    @BeforeEach
    void start() {
        broker = EmbeddedBroker.start(dir);
        admin = Admin.create(broker.properties());
        audit = new Logged(AuditLog.CATEGORY);
    }

    @AfterEach
    void stop() {
        audit.close();
        admin.close();
        broker.close();
    }

    Operations operations() {
        return broker.broker().operations();
    }

    /** Returns the audit log lines of the operations that {@link #ANNA} called. */
    List<String> auditLinesByAnna() {
        return audit.messages().stream().filter(line -> line.contains(BY_ANNA)).toList();
    }

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** A new partition's operations fail until its leader knows it. */
    static void awaitLeader(Supplier<CompletionStage<?>> operation) {
        Wait.untilAsserted("the partition has a leader", () -> assertThatCode(() -> get(operation.get())).doesNotThrowAnyException());
    }

    /** Asserts that the operation fails with the given Kafka error name and message. */
    static OperationException assertFails(CompletionStage<?> stage, String error, String message) {
        ExecutionException thrown = catchThrowableOfType(ExecutionException.class, () -> get(stage));
        assertThat(thrown).as("a failure").isNotNull();
        assertThat(thrown.getCause()).isInstanceOf(OperationException.class).hasMessage(message).hasNoCause();
        OperationException exception = (OperationException) thrown.getCause();
        assertThat(exception.error()).isEqualTo(error);
        return exception;
    }
}
