package org.milena.broker.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/** Infers a client's library from the API versions that it uses. This is for clients that do not report their software name (KIP-511). */
final class ClientLibraryGuess {

    /** @param name empty if no known library matches, or if several do */
    record Software(String name, String version) {
        static final Software UNKNOWN = new Software("", "");
    }

    private record Library(String name, String version, Map<ApiKeys, Integer> apiVersions) {

        boolean matches(Map<ApiKeys, Integer> usedVersions) {
            return usedVersions.entrySet().stream().allMatch(each -> each.getValue().equals(apiVersions.getOrDefault(each.getKey(), -1)));
        }
    }

    private static final ApiKeys[] KEYS = {ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.LIST_OFFSETS, ApiKeys.METADATA, ApiKeys.FIND_COORDINATOR,
        ApiKeys.JOIN_GROUP, ApiKeys.OFFSET_COMMIT, ApiKeys.OFFSET_FETCH, ApiKeys.API_VERSIONS, ApiKeys.INIT_PRODUCER_ID};

    /** The highest version of each of the {@link #KEYS} that a library sends; -1 if it never sends that request. */
    private static final List<Library> LIBRARIES = List.of(
            library("apache-kafka-java", "1.0", 5, 6, 2, 5, 1, 2, 3, 3, 1, 0),
            library("apache-kafka-java", "1.1", 5, 7, 2, 5, 1, 2, 3, 3, 1, 0),
            library("apache-kafka-java", "2.0", 6, 8, 3, 6, 2, 3, 4, 4, 2, 1),
            library("apache-kafka-java", "2.1", 7, 10, 4, 7, 2, 3, 6, 5, 2, 1),
            library("apache-kafka-java", "2.2", 7, 10, 5, 7, 2, 4, 6, 5, 2, 1),
            library("apache-kafka-java", "2.3", 7, 11, 5, 8, 2, 5, 7, 5, 2, 1),
            library("kafkajs", "2.2", 7, 11, 3, 6, 2, 5, 5, 4, 2, 1),
            library("kafka-python", "2.0", 7, 4, 1, 5, 0, 2, 2, 3, 0, -1),
            library("sarama", "1.22", 3, 4, 1, 5, 0, 1, 1, 1, -1, 0));

    private ClientLibraryGuess() {
    }

    private static Library library(String name, String version, int... versions) {
        return new Library(name, version,
                Arrays.stream(KEYS).collect(Collectors.toMap(key -> key, key -> versions[Arrays.asList(KEYS).indexOf(key)])));
    }

    /** @param usedVersions the highest version of each request that the client has sent */
    static Software of(Map<ApiKeys, Integer> usedVersions) {
        Map<ApiKeys, Integer> relevant = usedVersions.entrySet().stream().filter(each -> Arrays.asList(KEYS).contains(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<Library> matching = relevant.isEmpty() ? List.of() : LIBRARIES.stream().filter(library -> library.matches(relevant)).toList();
        if (matching.isEmpty() || matching.stream().map(Library::name).distinct().count() > 1) {
            return Software.UNKNOWN;
        }
        Library first = matching.get(0);
        Library last = matching.get(matching.size() - 1);
        return new Software(first.name, first == last ? first.version : first.version + "–" + last.version);
    }
}
