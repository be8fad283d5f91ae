package org.milena.broker.ejb;

import org.milena.testing.SecondTier;

/** Opens the data of a cluster of release 0.5. */
@SecondTier
class PostgreSqlFormat6Test extends Format6Contract {

    PostgreSqlFormat6Test() {
        super(new Fixture(6, Store.POSTGRESQL));
    }
}
