package org.milena.setup.jms;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the messages of one running Artemis server, and finds those that a move would not find in its journal. */
final class ArtemisBacklog {

    /** Only a list of a queue's scheduled messages tells which of them are persistent, and the server builds it in memory. */
    private static final long MAX_LISTED_SCHEDULED = 50_000;

    private final JBossCli cli;
    private final String server;
    private final Findings findings;

    /** @param server its address in the management model */
    ArtemisBacklog(JBossCli cli, String server, Findings findings) {
        this.cli = cli;
        this.server = server;
        this.findings = findings;
    }

    /**
     * @param moves whether the journal's messages will be moved
     * @return the number of those by the name of their queue
     */
    Map<String, Long> read(boolean moves) throws IOException {
        List<JsonNode> results = cli.read(List.of(server + "/runtime-queue=*:read-resource(include-runtime=true)",
                server + ":list-prepared-transactions", server + ":list-connections-as-json"));
        Map<String, JsonNode> movable = new LinkedHashMap<>();
        JBossCli.byName(results.get(0)).forEach((queue, state) -> {
            boolean isDurable = state.path("durable").asBoolean();
            if (moves && isDurable) {
                findings.count(describe(queue, state), unconsumed(state), scheduled(state));
                if (unconsumed(state) > 0) {
                    movable.put(queue, state);
                }
            } else if (isDurable && !isQueue(state)) {
                findings.subscription(queue, address(state), unconsumed(state), scheduled(state));
            } else {
                findings.backlog(describe(queue, state), unconsumed(state), scheduled(state));
            }
        });
        findings.inDoubt(results.get(1).size());
        findings.remoteClients(JBossCli.JSON.readTree(results.get(2).asText()).findValuesAsText("clientAddress").stream()
                .filter(address -> !address.startsWith("invm:")).count());
        return movable.isEmpty() ? Map.of() : countPersistent(movable);
    }

    private Map<String, Long> countPersistent(Map<String, JsonNode> queues) throws IOException {
        List<String> operations = new ArrayList<>();
        queues.forEach((queue, state) -> {
            String address = server + "/runtime-queue=" + JBossCli.quoteExisting(queue);
            operations.add(address + ":count-messages(filter=\"AMQDurable='NON_DURABLE'\")");
            if (scheduled(state) <= MAX_LISTED_SCHEDULED) {
                operations.add(address + ":list-scheduled-messages");
            }
        });
        Iterator<JsonNode> results = cli.read(operations).iterator();
        Map<String, Long> counts = new LinkedHashMap<>();
        queues.forEach((queue, state) -> {
            long nonPersistent = results.next().asLong();
            if (scheduled(state) <= MAX_LISTED_SCHEDULED) {
                nonPersistent += results.next().valueStream().filter(each -> !each.path("durable").asBoolean()).count();
            } else {
                findings.abandons("The " + describe(queue, state) + " has too many scheduled messages to check that all are PERSISTENT. Wait "
                        + "until it has " + MAX_LISTED_SCHEDULED);
            }
            if (nonPersistent > 0) {
                findings.abandons("The " + describe(queue, state) + " has " + nonPersistent + " NON_PERSISTENT messages, which end with Artemis "
                        + "and cannot be moved. Let the receivers take them");
            }
            counts.put(queue, unconsumed(state) - nonPersistent);
        });
        return counts;
    }

    private static String describe(String queue, JsonNode state) {
        if (isQueue(state)) {
            return "queue " + address(state);
        }
        return (state.path("durable").asBoolean() ? "durable subscription " : "subscriber ") + queue + " of " + address(state);
    }

    private static boolean isQueue(JsonNode state) {
        return state.path("routing-type").asText().equals("ANYCAST");
    }

    private static String address(JsonNode state) {
        return state.path("queue-address").asText().replaceFirst("^jms\\.(queue|topic)\\.", "");
    }

    private static long unconsumed(JsonNode state) {
        return state.path("message-count").asLong();
    }

    private static long scheduled(JsonNode state) {
        return state.path("scheduled-count").asLong();
    }
}
