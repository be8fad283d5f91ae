package org.milena.broker.platform;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.time.Scheduler;

/** Creates the threads of a broker, other than its event loops. Each name becomes a thread name with the prefix {@code milena-}. */
public interface Threads {

    /** For components that own their threads. */
    ThreadFactory factory(String name);

    /** A pool of a fixed size. A pool of one thread runs its tasks in order. */
    ExecutorService pool(String name, int size);

    /** A pool whose tasks never block: the liveness check fails if one of them hangs. */
    ExecutorService watchedPool(String name, int size, Pulse pulse);

    Scheduler scheduler(String name);
}
