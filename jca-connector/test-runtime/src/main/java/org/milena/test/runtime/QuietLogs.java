package org.milena.test.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Keeps the messages for a server's operator out of a test's output. */
final class QuietLogs {

    /** java.util.logging forgets the level of a logger that nothing references. */
    private static final List<Logger> CONFIGURED = new ArrayList<>();

    private QuietLogs() {
    }

    static synchronized void apply() {
        for (String name : List.of("org.milena.broker", "org.milena.audit", "org.milena.authorizer", "org.milena.registry")) {
            setDefaultLevel(name, Level.WARNING);
        }
        // Its only warning is an upgrade note about the configs of share groups, which the test broker itself sets.
        setDefaultLevel("org.milena.broker.GroupStage", Level.SEVERE);
        // Netty warns if the machine has no network interface besides loopback.
        setDefaultLevel("io.netty.util.internal.MacAddressUtil", Level.SEVERE);
    }

    private static void setDefaultLevel(String name, Level level) {
        Logger logger = Logger.getLogger(name);
        if (logger.getLevel() == null) {
            logger.setLevel(level);
            CONFIGURED.add(logger);
        }
    }
}
