package org.milena.broker.ejb;

import org.milena.testing.LongRun;

/** Opens the data of a single broker of release 0.3. */
@LongRun
class H2Format4Test extends Format4Contract {

    H2Format4Test() {
        super(new Fixture(4, Store.H2));
    }
}
