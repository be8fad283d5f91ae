package org.milena.broker.ejb;

import org.milena.testing.SecondTier;

/** Opens the data of a single broker of release 0.2. */
@SecondTier
class H2Format2Test extends Format2Contract {

    H2Format2Test() {
        super(new Fixture(2, Store.H2));
    }
}
