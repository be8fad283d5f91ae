package org.milena.broker.ejb;

import org.milena.testing.LongRun;

/** Opens the data of a cluster of release 0.3. */
@LongRun
class PostgreSqlFormat4Test extends Format4Contract {

    PostgreSqlFormat4Test() {
        super(new Fixture(4, Store.POSTGRESQL));
    }
}
