package org.milena.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The brokers that have got a bundle, as {@code cluster.properties} lists them.
 *
 * @param cluster the cluster's random name
 * @param nextId  above every id that was ever assigned, also if the operator has deleted that broker's line
 */
record ClusterMembers(String cluster, List<ClusterBroker> brokers, int nextId) {

    static final int REPLICAS = 3;
    private static final String BROKER = "broker.";
    /** WildFly allows 23 characters, of which the cluster's name and the suffix of {@link BundleSetup} take 18. */
    private static final int MAX_ID = 99_999;

    static ClusterMembers ofNewCluster() {
        return new ClusterMembers(RandomText.hex(4), List.of(), 1);
    }

    static ClusterMembers parse(BrokerProperties file) {
        try {
            List<ClusterBroker> brokers = file.keys("broker\\..*").stream()
                    .map(key -> ClusterBroker.parse(Integer.parseInt(key.substring(BROKER.length())), file.require(key)))
                    .sorted(Comparator.comparingInt(ClusterBroker::id)).toList();
            int nextId = Integer.parseInt(file.require("next.id"));
            if (brokers.isEmpty() || brokers.get(brokers.size() - 1).id() >= nextId) {
                throw new SetupException(file + " must list at least one broker, and have a next.id above all their ids.");
            }
            return new ClusterMembers(file.require("cluster"), brokers, nextId);
        } catch (NumberFormatException e) {
            throw new SetupException(file + " has an id that is not a number: " + e.getMessage() + ".");
        }
    }

    String text() {
        return "# The brokers that have got a bundle. Delete the line of a broker that you have removed from the cluster.\n"
                + "cluster=" + cluster + "\nnext.id=" + nextId + "\n"
                + brokers.stream().map(broker -> BROKER + broker.id() + "=" + broker + "\n").collect(Collectors.joining());
    }

    /** The broker with this address and zone. */
    Optional<ClusterBroker> find(String text) {
        return brokers.stream().filter(broker -> broker.equals(ClusterBroker.parse(broker.id(), text))).findFirst();
    }

    ClusterMembers with(String text) {
        if (nextId > MAX_ID) {
            throw new SetupException("The next broker id is " + nextId + ", but an XA name has room only for ids up to " + MAX_ID + ".");
        }
        ClusterBroker added = ClusterBroker.parse(nextId, text);
        brokers.forEach(added::requireCompatible);
        List<ClusterBroker> all = new ArrayList<>(brokers);
        all.add(added);
        return new ClusterMembers(cluster, List.copyOf(all), nextId + 1);
    }

    String bootstrapServers() {
        return brokers.stream().map(ClusterBroker::address).collect(Collectors.joining(","));
    }

    boolean hasIpv6Address() {
        return brokers.stream().anyMatch(broker -> broker.host().isIpv6());
    }

    /** What the operator should know about the failures that this layout does not survive. */
    Optional<String> weakness() {
        Map<String, Long> zones = brokers.stream().collect(Collectors.groupingBy(ClusterBroker::zone, TreeMap::new, Collectors.counting()));
        if (brokers.size() < REPLICAS) {
            return Optional.of("With fewer than three brokers, a write is acknowledged by a single replica, and a failed disk can lose it.");
        }
        if (zones.size() < REPLICAS) {
            return Optional.of("With fewer than three zones, two replicas of a partition share a zone. Losing it stops writes with acks=all.");
        }
        if (zones.values().stream().distinct().count() > 1) {
            return Optional.of("The zones have different numbers of brokers: " + zones + ". The brokers of a small zone hold more replicas.");
        }
        return Optional.empty();
    }
}
