package org.milena.protocol;

/**
 * The software names (KIP-511) that Milena's own programs report in ApiVersions. A broker lists a private API only for the software that uses it, so
 * Kafka clients never see one. The name is not authenticated and grants nothing.
 */
public enum ClientSoftware {

    /** The JCA connector, and any other user of the client module that does not report another name. */
    CONNECTOR("milena-connector"),
    /** The {@code milena-transactions} tool. */
    TRANSACTIONS_TOOL("milena-transactions"),
    /** The group operations of the console and the REST API. */
    GROUP_OPERATIONS("milena-groups"),
    /** Another broker of the cluster. */
    BROKER("milena-broker");

    private final String softwareName;

    ClientSoftware(String softwareName) {
        this.softwareName = softwareName;
    }

    public String softwareName() {
        return softwareName;
    }
}
