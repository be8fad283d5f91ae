package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service has a user's topic rights evaluated for the address from which it connects to the broker. No packet is sent. */
class SourceAddressTest {

    @Test
    void theAddressIsThatOfTheInterfaceWhichTheBrokerAdvertises(@TempDir Path dir) throws Exception {
        List<String> own = new ArrayList<>();
        for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
            List<InetAddress> addresses = each.inetAddresses().filter(Inet4Address.class::isInstance).toList();
            if (each.isUp() && !each.isLoopback() && addresses.size() == 1) {
                own.add(addresses.get(0).getHostAddress());
            }
        }
        own.add("127.0.0.1");
        for (String host : own) {
            Map<String, Object> client = Map.of("properties", Map.of("bootstrap.servers", host + ":9092"), "username", "u", "password", "p",
                    "replicationFactor", 1);
            try (ServiceOperations operations = ServiceOperations.of(ServiceSettings.of(ServiceKind.SQL, Map.of(), dir), () -> (name, arguments) ->
                    name.equals("sql/client") ? client : Map.of("allowed", host.equals(arguments.get("address")) ? List.of("t") : List.of()))) {
                assertThat(operations.authorize("1:olga", AclOperation.READ, ResourceType.TOPIC, List.of("t"))).as(host).containsExactly("t");
            }
        }
    }
}
