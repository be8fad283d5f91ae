package org.milena.broker.api.access;

/**
 * What a user may do. From {@link #VIEWER} to {@link #ADMINISTRATOR}, each role includes the one before it. {@link #NONE} is the lowest although it
 * is declared last, so compare roles with {@link #includes} and never by their order.
 */
public enum Role {

    /** Sees everything but the contents of messages. */
    VIEWER,
    /** Reads messages, too. */
    READER,
    /** Changes topics, messages, groups and transactions. */
    OPERATOR,
    /** Changes brokers and users, and reads the audit. */
    ADMINISTRATOR,
    /** For applications: no rights except those granted by ACLs, and no login to the console or the REST API. */
    NONE;

    public boolean includes(Role other) {
        return other == NONE || this != NONE && compareTo(other) >= 0;
    }
}
