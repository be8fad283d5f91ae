package org.milena.tests.kubernetes;

/** The state of a pod's container. */
enum Health {
    /** It does not run, or has not passed its startup probe. */
    NOT_STARTED,
    NOT_READY,
    READY,
    /** Its node is gone, but the pod's status still says that it is ready. */
    LOST;

    boolean isReportedReady() {
        return this == READY || this == LOST;
    }
}
