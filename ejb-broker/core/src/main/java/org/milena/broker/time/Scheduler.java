package org.milena.broker.time;

import java.util.concurrent.ExecutorService;

/**
 * One thread that runs tasks immediately or after a delay, one at a time. Unlike the actions of other timers, its tasks may block. A task that
 * throws is reported and does not affect later tasks. Shutdown discards delayed tasks, and tasks that are submitted afterwards.
 */
public interface Scheduler extends ExecutorService, Timer {
}
