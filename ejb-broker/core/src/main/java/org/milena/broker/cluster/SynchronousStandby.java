package org.milena.broker.cluster;

/** Whether a commit of the metadata store survives the loss of its server. */
public enum SynchronousStandby {
    PRESENT,
    MISSING,
    /** The store does not show it, as a managed service that replicates its storage. */
    UNKNOWN
}
