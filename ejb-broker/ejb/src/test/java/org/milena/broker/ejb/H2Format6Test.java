package org.milena.broker.ejb;

/** Opens the data of a single broker of release 0.5. */
class H2Format6Test extends Format6Contract {

    H2Format6Test() {
        super(new Fixture(6, Store.H2));
    }
}
