package org.milena.tests.clients;

import org.milena.testing.SecondTier;

/** The last release of the 2.x line. */
@SecondTier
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
