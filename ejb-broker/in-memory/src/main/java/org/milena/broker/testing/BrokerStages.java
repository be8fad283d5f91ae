package org.milena.broker.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.milena.broker.Broker;
import org.milena.broker.access.AccessStore;

/** Starts a broker outside an application server, where singleton beans would start its stages. */
public final class BrokerStages {

    private BrokerStages() {
    }

    /** The caller closes the broker, also if this fails. */
    public static void startAll(Broker broker, AccessStore users) {
        broker.openLogs();
        broker.importRestore(() -> users).ifPresent(importer -> {
            throw new IllegalStateException("Start node " + importer + " first, which imports the recovery point");
        });
        broker.lead();
        broker.coordinate();
        broker.coordinateTransactions();
        broker.keepHouse();
        broker.admit(users, "/milena/");
        try {
            broker.listen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
