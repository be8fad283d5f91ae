package org.milena.connect.runtime;

/**
 * What the supervised worker is doing.
 *
 * @param message a sentence for operators: the cause and the remedy, unless the worker is running
 */
public record WorkerState(Phase phase, String message) {
    /**
     * STARTING leads to RUNNING, WAITING or FAILED. RUNNING and WAITING alternate as the broker comes and goes. Any phase can lead to FAILED, which
     * lasts until an attempt succeeds, and to STARTING by a restart. WAITING without a worker leads to STARTING. STOPPED is final.
     */
    public enum Phase { STARTING, RUNNING, WAITING, FAILED, STOPPED }

    static final WorkerState STARTING = new WorkerState(Phase.STARTING, "The Connect worker is starting.");
    static final WorkerState RUNNING = new WorkerState(Phase.RUNNING, "The Connect worker is running.");
    static final WorkerState SUSPENDED = new WorkerState(Phase.WAITING, "The Connect worker is waiting for the broker to be deployed again.");
    static final WorkerState STOPPED = new WorkerState(Phase.STOPPED, "The Connect worker is shutting down.");

    static WorkerState waiting(Throwable cause) {
        return new WorkerState(Phase.WAITING, "The Connect worker is waiting for the broker: " + describe(cause));
    }

    static WorkerState failed(Throwable cause) {
        return new WorkerState(Phase.FAILED, "The Connect worker has failed, and starts again when the cause is gone: " + describe(cause));
    }

    /** The outermost and the innermost message: the first says what failed, the second why. */
    private static String describe(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; root.getCause() != null && depth < 20; depth++) {
            root = root.getCause();
        }
        String outer = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return root == failure || outer.contains(String.valueOf(root.getMessage())) ? outer : outer + " (" + root + ")";
    }
}
