package org.milena.broker.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.network.ConnectedClient;

/** Summarizes this broker's open connections for the console, grouped by client library and version. */
final class ClientSummaries {

    private static final Pattern LIBRDKAFKA = Pattern.compile("(?:^|librdkafka-)v?(\\d{1,4})\\.");
    private static final Pattern MAJOR = Pattern.compile("^v?(\\d{1,4})\\.");
    /** The oldest major versions that still get fixes: Kafka 3.0 dates from 2021, and librdkafka 2.0 from 2023. */
    private static final int MIN_JAVA_CLIENT_MAJOR = 3;
    private static final int MIN_LIBRDKAFKA_MAJOR = 2;

    /**
     * @param guessed  whether the client did not report its software, so that name and version were inferred
     * @param requests display text that lists the API versions in use, if the library is neither reported nor recognized; otherwise empty
     */
    private record Software(String name, String version, boolean guessed, String requests) {
    }

    /**
     * Identifies the connections of one client. A client that does not report its software name may open several connections and use each for only
     * some APIs, so its library is inferred from all of them.
     */
    private record Origin(String clientId, String address, String user, String mechanism, String listener) {

        static Origin of(ConnectedClient client) {
            return new Origin(client.clientId(), client.address().getHostAddress(), client.user(), client.mechanism(), client.listener());
        }

        Source source(long connections) {
            return new Source(clientId, address, user, listener, (int) connections, mechanism);
        }
    }

    private ClientSummaries() {
    }

    /**
     * Returns one entry per library and version, at most {@link Clients#MAX_CLIENTS}. Outdated libraries come first, and then those with the most
     * connections.
     */
    static Clients summarize(Collection<ConnectedClient> connected) {
        Map<Software, Map<Origin, Long>> bySoftware = new HashMap<>();
        Map<Origin, List<ConnectedClient>> withoutSoftwareName = new HashMap<>();
        for (ConnectedClient client : connected) {
            if (client.software().isEmpty()) {
                withoutSoftwareName.computeIfAbsent(Origin.of(client), origin -> new ArrayList<>()).add(client);
            } else {
                bySoftware.computeIfAbsent(new Software(client.software(), client.version(), false, ""), software -> new HashMap<>())
                        .merge(Origin.of(client), 1L, Long::sum);
            }
        }
        withoutSoftwareName.forEach((origin, clients) ->
                bySoftware.computeIfAbsent(guess(clients), software -> new HashMap<>()).merge(origin, (long) clients.size(), Long::sum));
        List<Client> all = bySoftware.entrySet().stream().map(each -> client(each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(Client::old).reversed().thenComparing(Comparator.comparingInt(Client::connections).reversed())
                        .thenComparing(Client::name).thenComparing(Client::version).thenComparing(Client::requests))
                .limit(Clients.MAX_CLIENTS).toList();
        return new Clients(connected.size(), all);
    }

    /** Infers the library of one client from the API versions that all its connections have used. */
    private static Software guess(List<ConnectedClient> clients) {
        Map<ApiKeys, Integer> usedVersions = new EnumMap<>(ApiKeys.class);
        for (ApiKeys key : ApiKeys.values()) {
            int highest = clients.stream().mapToInt(client -> client.highestApiVersion(key)).max().orElse(-1);
            if (highest >= 0) {
                usedVersions.put(key, highest);
            }
        }
        ClientLibraryGuess.Software guess = ClientLibraryGuess.of(usedVersions);
        return new Software(guess.name(), guess.version(), true, guess != ClientLibraryGuess.Software.UNKNOWN ? ""
                : usedVersions.entrySet().stream().map(each -> each.getKey().name + " " + each.getValue()).collect(Collectors.joining(", ")));
    }

    private static Client client(Software software, Map<Origin, Long> origins) {
        List<Source> sources = origins.entrySet().stream().map(each -> each.getKey().source(each.getValue()))
                .sorted(Comparator.comparingInt(Source::connections).reversed().thenComparing(Source::clientId).thenComparing(Source::address))
                .limit(Client.MAX_SOURCES).toList();
        boolean noRequestsYet = software.guessed && software.name.isEmpty() && software.requests.isEmpty();
        // A client that does not report its software counts as outdated, unless it has not sent a request yet.
        return new Client(software.name, software.version, software.guessed,
                !noRequestsYet && (software.guessed || isOutdated(software.name, software.version)),
                (int) origins.values().stream().mapToLong(Long::longValue).sum(), software.requests, sources, origins.size());
    }

    /**
     * Checks only the Java client and librdkafka. Any other library that reports a software name (KIP-511) dates from 2020 or later, and counts as
     * current. Libraries built on librdkafka append its version to their own.
     */
    private static boolean isOutdated(String name, String version) {
        if (name.equals("apache-kafka-java")) {
            return major(MAJOR, version) < MIN_JAVA_CLIENT_MAJOR;
        }
        return (name.equals("librdkafka") || version.contains("librdkafka-")) && major(LIBRDKAFKA, version) < MIN_LIBRDKAFKA_MAJOR;
    }

    /** Returns the major version of the last match, or {@link Integer#MAX_VALUE} if there is none. */
    private static int major(Pattern pattern, String version) {
        Matcher matcher = pattern.matcher(version);
        int major = Integer.MAX_VALUE;
        while (matcher.find()) {
            major = Integer.parseInt(matcher.group(1));
        }
        return major;
    }
}
