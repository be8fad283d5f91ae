package org.milena.testing.server;

/** The application server refused an archive. The message is the server's response. */
public final class DeploymentException extends RuntimeException {
    DeploymentException(String response) {
        super(response);
    }
}
