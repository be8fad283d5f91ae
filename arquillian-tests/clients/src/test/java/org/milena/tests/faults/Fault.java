package org.milena.tests.faults;

/** What may go wrong in a cluster. */
enum Fault {
    KILL_LEADER, KILL_FOLLOWER, KILL_CONTROLLER, KILL_ALL,
    /** Of a random node, as its operator does it. */
    RESTART,
    HANG,
    /** For two minutes. */
    DATABASE_AWAY,
    /** One node reaches nothing. */
    SPLIT,
    /** One node reaches the database, as the others do, and no other node. */
    SPLIT_BETWEEN_NODES,
    /** One node has the database on its side, and the two others have each other. */
    SPLIT_WITH_DATABASE,
    /** Each node reaches the database alone. */
    SPLIT_OF_ALL,
    /** What a node sends to another node, or to the database, is lost; what it is sent arrives. */
    ONE_WAY_SPLIT,
    FULL_DISK,
    /** Nothing can be written any more; the node then gets an empty disk. */
    BROKEN_DISK
}
