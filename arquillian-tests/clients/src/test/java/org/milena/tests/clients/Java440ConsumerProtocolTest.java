package org.milena.tests.clients;


/** KIP-848: the server assigns the partitions. */
class Java440ConsumerProtocolTest extends TransactionContract {
    @Override
    Driver driver() {
        return Drivers.currentJava("java-4.4.0-kip848", Drivers.ALL_CODECS, "config.group.protocol=consumer");
    }

    @Override
    String fenced() {
        return "ProducerFencedException";
    }
}
