package org.milena.broker.backup.restore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.broker.backup.format.Catalog;

/**
 * The brokers of a restored cluster. Each node computes the same replicas from them, without a word to the others.
 *
 * @param racks by node id; empty for a node without one
 */
public record Nodes(Map<Integer, String> racks) {

    public Nodes {
        racks = Collections.unmodifiableMap(new TreeMap<>(racks));
    }

    /** The node whose server imports the metadata. */
    public int first() {
        return racks.keySet().iterator().next();
    }

    /** Leaders take turns. A partition uses no rack twice until it has used all, and loses replicas only if there are too few nodes. */
    public List<Integer> replicas(Catalog.Topic topic, int partition) {
        List<Integer> ring = new ArrayList<>(racks.keySet());
        long turn = (topic.id().getLeastSignificantBits() >>> 2) + partition;
        Collections.rotate(ring, (int) -(turn % ring.size()));
        Collections.rotate(ring.subList(1, ring.size()), (int) -(turn / ring.size() % ring.size()));
        List<Integer> replicas = new ArrayList<>();
        Set<String> usedRacks = new HashSet<>();
        while (replicas.size() < topic.replicationFactor() && !ring.isEmpty()) {
            if (ring.stream().map(racks::get).allMatch(usedRacks::contains)) {
                usedRacks.clear();
            }
            Integer next = ring.stream().filter(node -> !usedRacks.contains(racks.get(node))).findFirst().orElseThrow();
            usedRacks.add(racks.get(next));
            replicas.add(next);
            ring.remove(next);
        }
        return replicas;
    }

    /** As the option {@code --nodes} has them. */
    @Override
    public String toString() {
        return racks.entrySet().stream().map(each -> each.getKey() + (each.getValue().isEmpty() ? "" : "=" + each.getValue()))
                .collect(Collectors.joining(","));
    }
}
