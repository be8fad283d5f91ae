package org.milena.connector.ra;

/** The properties of an injected sender: those of a connection factory, and its choice of a JSON mapper or of Kafka serializers. */
final class SenderProperties extends MilenaManagedConnectionFactory {

    private static final long serialVersionUID = 1L;
}
