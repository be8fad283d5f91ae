package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.BrokerOperations.Cluster;

/**
 * A broker.
 *
 * @param host       the advertised host
 * @param rack       null if the broker has none
 * @param controller whether this broker is the controller
 */
public record BrokerView(int id, String host, int port, String rack, boolean controller) {

    public static List<BrokerView> of(Cluster cluster) {
        return cluster.brokers().stream().map(broker -> new BrokerView(broker.id(), broker.host(), broker.port(), broker.rack(),
                broker.id() == cluster.controller())).toList();
    }
}
