package org.milena.tests.clients;

import java.util.List;

/** KIP-429: partitions move one by one, the rest of the group goes on. */
class Java440CooperativeTest extends ClientContract {
    @Override
    Driver driver() {
        return Drivers.currentJava("java-4.4.0-cooperative", List.of("none"),
            "config.partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
    }
}
