package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.sql.SQLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class ConnectionFailureTest {

    private static boolean isTransient(String sqlState, String message, Throwable cause) {
        SQLException poolException = new SQLException("of a server's pool", new SQLException(message, sqlState, cause));
        return ConnectionFailure.isTransient(new DatabaseException("can't be opened", poolException));
    }

    @Test
    void anUnreachableOrStartingDatabaseIsTransient() {
        assertThat(isTransient("08001", "Connection to db:5432 refused", new ConnectException("refused"))).isTrue();
        assertThat(isTransient("08006", "The connection attempt failed", null)).isTrue();
        assertThat(isTransient("57P03", "FATAL: the database system is starting up", null)).isTrue();
    }

    @Test
    void pgBouncersMessagesForAnUnavailableDatabaseAreTransient() {
        assertThat(isTransient("08P01", "FATAL: server login failed: FATAL the database system is starting up", null)).isTrue();
        assertThat(isTransient("08P01", "FATAL: server login has been failing, try again later (server_login_retry)", null)).isTrue();
        assertThat(isTransient("08P01", "FATAL: server login has been failing, cached error: connect failed (server_login_retry)", null)).isTrue();
    }

    @Test
    void aRejectionIsPermanent() {
        assertThat(isTransient("28P01", "FATAL: password authentication failed for user \"milena\"", null)).isFalse();
        assertThat(isTransient("3D000", "FATAL: database \"nowhere\" does not exist", null)).isFalse();
        assertThat(isTransient("08P01", "FATAL: unsupported startup parameter: options", null)).isFalse();
        assertThat(isTransient("08004", "The server requested SCRAM-based authentication, but no password was provided.", null)).isFalse();
        assertThat(isTransient("08006", "SSL error: unable to find valid certification path", new SSLHandshakeException("PKIX"))).isFalse();
    }
}
