package org.milena.tests.modules;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.milena.cdi.Listeners;

/** Lies in the EAR's lib, and collects the states that the listeners had while the application started. */
public final class Starts {

    public static final Queue<String> SEEN = new ConcurrentLinkedQueue<>();
    public static final CountDownLatch SERVLETS = new CountDownLatch(2);

    private Starts() {
    }

    public static void note(String step, Listeners listeners) {
        SEEN.add(step + " " + listeners.all().stream().map(listener -> listener.status().state()).distinct().toList());
    }
}
