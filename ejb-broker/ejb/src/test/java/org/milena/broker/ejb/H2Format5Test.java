package org.milena.broker.ejb;

/** Opens the data of a single broker of release 0.4. */
class H2Format5Test extends Format5Contract {

    H2Format5Test() {
        super(new Fixture(5, Store.H2));
    }
}
