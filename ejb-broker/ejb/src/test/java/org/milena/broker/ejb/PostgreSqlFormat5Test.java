package org.milena.broker.ejb;

import org.milena.testing.LongRun;

/** Opens the data of a cluster of release 0.4. */
@LongRun
class PostgreSqlFormat5Test extends Format5Contract {

    PostgreSqlFormat5Test() {
        super(new Fixture(5, Store.POSTGRESQL));
    }
}
