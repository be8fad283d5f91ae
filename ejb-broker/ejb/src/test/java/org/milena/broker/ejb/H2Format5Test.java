package org.milena.broker.ejb;

import org.milena.testing.SecondTier;

/** Opens the data of a single broker of release 0.4. */
@SecondTier
class H2Format5Test extends Format5Contract {

    H2Format5Test() {
        super(new Fixture(5, Store.H2));
    }
}
