package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

class ConnectionGuardTest {

    private static final Deadlines IMPATIENT = new Deadlines(50, 120_000, 120_000, 120_000);

    private final AtomicInteger attempts = new AtomicInteger();
    private final CompletableFuture<Void> secondAttempt = new CompletableFuture<>();

    @Test
    void aSlowFirstConnectionIsNotReportedAsAnOutage() throws SQLException {
        PlainDataSource pool = this::connectAfterOneTimeout;
        try (CapturedLog warnings = new CapturedLog(DatabaseWarnings.class.getName(), Level.WARNING);
             ConnectionGuard guard = new ConnectionGuard(pool, "jdbc/milena", IMPATIENT, Thread::new);
             Connection connection = guard.forUse(Deadlines.Use.TRANSACTION).getConnection()) {
            assertThat(connection.isClosed()).isFalse();
            assertThat(warnings.messages()).isEmpty();
        }
    }

    private Connection connectAfterOneTimeout() throws SQLException {
        if (attempts.incrementAndGet() > 1) {
            secondAttempt.complete(null);
        }
        secondAttempt.join();
        return new org.h2.Driver().connect("jdbc:h2:mem:", new Properties());
    }
}
