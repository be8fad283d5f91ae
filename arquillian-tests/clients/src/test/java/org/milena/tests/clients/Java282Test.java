package org.milena.tests.clients;

import org.milena.testing.LongRun;

/** The last release of the 2.x line. */
@LongRun
class Java282Test extends TransactionContract {
    @Override
    Driver driver() {
        return Drivers.oldJava("2.8.2", Drivers.ALL_CODECS);
    }

    @Override
    String fenced() {
        return "ProducerFencedException";
    }
}
