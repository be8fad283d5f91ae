package org.milena.web.alerts;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.Broker;

/** Running brokers whose clock a test can move forward. */
interface Stage {

    /** The broker that serves the overview. */
    Broker console();

    /** All brokers by id; empty for one that is stopped. */
    Map<Integer, Optional<Broker>> targets();

    void skip(long milliseconds);

    Path directory();
}
