package org.milena.tests.faults;

/** The faults that {@link FaultInjector} injects into a cluster. A split is a network partition. */
enum Fault {
    KILL_LEADER, KILL_FOLLOWER, KILL_CONTROLLER, KILL_ALL,
    /** A random node is shut down gracefully and started again. */
    RESTART,
    HANG,
    /** The database is down for two minutes. */
    DATABASE_AWAY,
    /** One node is isolated from the other nodes and from the database. */
    SPLIT,
    /** One node is isolated from the other nodes, but all nodes reach the database. */
    SPLIT_BETWEEN_NODES,
    /** One node reaches only the database, and the other two reach only each other. */
    SPLIT_WITH_DATABASE,
    /** Every node reaches the database but no other node. */
    SPLIT_OF_ALL,
    /** The packets from one node to another node or to the database are dropped; those in the opposite direction arrive. */
    ONE_WAY_SPLIT,
    FULL_DISK,
    /** All writes to a node's disk fail. The node is then restarted with an empty disk. */
    BROKEN_DISK
}
