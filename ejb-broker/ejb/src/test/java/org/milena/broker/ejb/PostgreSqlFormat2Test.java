package org.milena.broker.ejb;

import org.milena.testing.SecondTier;

/** Opens the data of a cluster of release 0.2. */
@SecondTier
class PostgreSqlFormat2Test extends Format2Contract {

    PostgreSqlFormat2Test() {
        super(new Fixture(2, Store.POSTGRESQL));
    }
}
