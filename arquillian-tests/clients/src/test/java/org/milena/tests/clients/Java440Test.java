package org.milena.tests.clients;


/** The product's own release, classic group protocol. */
class Java440Test extends TransactionContract {
    @Override
    Driver driver() {
        return Drivers.currentJava("java-4.4.0", Drivers.ALL_CODECS);
    }

    @Override
    String fenced() {
        return "ProducerFencedException";
    }
}
