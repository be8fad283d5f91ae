package org.milena.broker.api;

/** The identifiers of the health checks in {@link BrokerStatus}. Monitoring systems read them, so they never change. */
public final class CheckNames {

    public static final String METADATA = "metadata";
    public static final String LOGS = "logs";
    public static final String DISK_SPACE = "disk space";
    public static final String TOPICS = "topics";
    public static final String CLUSTER = "cluster";
    public static final String DEAD_LETTERS = "dead letters";
    public static final String BACKUP = "backup";
    public static final String TRANSACTIONS = "transactions";
    public static final String THREADS = "threads";

    private CheckNames() {
    }
}
