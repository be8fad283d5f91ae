/**
 * Schedules the broker's background work: retention, flushes, checkpoints and compaction, on a thread for each log directory. It also monitors the
 * threads that only a restart can recover. This package decides when a task runs, and must not depend on how the task is implemented.
 */
package org.milena.broker.housekeeping;
