package org.milena.broker.cluster;

/**
 * Whether all brokers know ACLs, quotas, SCRAM credentials and TLS between brokers. An earlier release would ignore or misread them, so they are
 * refused during a rolling upgrade. Thread-safe, and answered from memory.
 */
public interface SecurityLevel extends LevelGate {

    /** The {@link Membership#LEVEL} that introduced them. */
    int LEVEL = 3;
}
