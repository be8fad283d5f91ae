package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No exception and no log message shows the credentials of a URL, not even when a driver rejects the URL and quotes it. */
class CredentialsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        jdbc:postgresql://127.0.0.1:99999/db?password=Köln-secret           | Unable to parse URL
        jdbc:postgresql://127.0.0.1:99999?user=a&sslpassword=Köln;secret    | Unable to parse URL
        jdbc:postgresql://127.0.0.1:99999/a/b?password=Köln secret&ssl=true | Unable to parse URL
        jdbc:postgresql://127.0.0.1:99999/db?password=100%secret            | is not URL-encoded
        jdbc:postgresql://anna:Köln-secret@127.0.0.1:99999/db               | set milena.datasource.user
        jdbc:postgresql://anna:secret/ö?x@127.0.0.1:99999/db                | set milena.datasource.user
        jdbc:postgresql://anna:12/secret@127.0.0.1:99999/db                 | set milena.datasource.user
        jdbc:postgresql://127.0.0.1:99999/db;password=Köln-secret           | set milena.datasource.user
        jdbc:h2:file:relative;PASSWORD=Köln-secret                          | implicitly relative
        jdbc:h2:file:relative;PASSWORD=Köln-secret;NO_VALUE                 | URL format error
        """)
    void aRejectedUrlIsReportedWithoutItsPassword(String url, String cause) {
        try (CapturedLog log = new CapturedLog("org", Level.FINE)) {
            DatabaseException error = catchThrowableOfType(DatabaseException.class,
                () -> Database.openNow(DatabaseSettings.url(url, null, null), Thread::new));
            assertThat(error).hasMessageContaining(cause);
            assertThat(stackTrace(error)).doesNotContain("secret");
            assertThat(log.messages()).noneMatch(message -> message.contains("secret"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:postgresql:db", "jdbc:postgresql://a/db?user=anna@köln", "jdbc:postgresql://a:5432/db?user=anna@köln",
        "jdbc:postgresql://a:5432,b:5433/my@db", "jdbc:postgresql://a:5432/my@db", "jdbc:postgresql://[::1]:5432/db?user=anna@köln"})
    void aUrlWithoutPasswordsReachesTheDriverUnchanged(String url) {
        assertThat(new PostgreSqlUrl(DatabaseSettings.url(url, null, null)).url()).isEqualTo(url);
    }

    @Test
    void thePasswordOfAUrlStillReachesTheDriver() {
        String configured = "jdbc:postgresql://a/db?user=anna&password=K%C3%B6ln+5%26=@&ssl=true";
        PostgreSqlUrl url = new PostgreSqlUrl(DatabaseSettings.url(configured, null, null));
        assertThat(org.postgresql.Driver.parseURL(url.url(), url.properties()))
            .containsEntry("password", "Köln 5&=@").containsEntry("user", "anna").containsEntry("ssl", "true");
    }

    @Test
    void aPoolThatQuotesItsUrlIsReportedWithoutThePassword() {
        PlainDataSource pool = () -> {
            throw new SQLException("No connection", new SQLException("Wrong driver for jdbc:postgresql://a/db?password=Köln-secret", "08001"));
        };
        try (ConnectionGuard guard = new ConnectionGuard(pool, "data source", Deadlines.DEFAULT, Thread::new)) {
            SQLException error = catchThrowableOfType(SQLException.class, guard.forUse(Deadlines.Use.TRANSACTION)::getConnection);
            assertThat(stackTrace(error)).contains("Wrong driver for jdbc:postgresql://a/db?password=***").doesNotContain("secret");
            assertThat(ConnectionFailure.isTransient(error)).as("the SQL state is kept").isTrue();
        }
    }

    private static String stackTrace(Throwable error) {
        StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
