package org.milena.sql.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What never changes about a persistent query. It holds no credentials.
 *
 * @param id              unique over time; names the query's checkpoints, groups and transactional ids
 * @param grant           names the author, with whose rights the query runs
 * @param deadLetterTopic null unless {@code onError} is {@code dead-letter}
 * @param options         the options of the engine's {@code start} request
 * @param plan            Flink's compiled plan. State can be restored only with the same plan, so the statement is never planned again
 * @param topicIds        the ids of the sources and the sink at the query's creation, by name
 * @param authorAddress   where the author created the query from, for ACLs on {@code service:sql}; null if release 0.3 stored the query
 */
public record QueryDefinition(String id, String name, String sql, String author, String grant, long created, List<String> sources, String sink,
                              String onError, String deadLetterTopic, JsonNode options, String plan, Map<String, String> topicIds,
                              String authorAddress) {

    public QueryDefinition {
        topicIds = topicIds == null ? Map.of() : Map.copyOf(topicIds);
    }

    public QueryDefinition withPlan(String compiled, Map<String, String> ids) {
        return new QueryDefinition(id, name, sql, author, grant, created, sources, sink, onError, deadLetterTopic, options, compiled, ids,
                authorAddress);
    }

    public List<String> writtenTopics() {
        return deadLetterTopic == null ? List.of(sink) : List.of(sink, deadLetterTopic);
    }

    public List<String> topics() {
        return Stream.concat(sources.stream(), Stream.of(sink)).toList();
    }
}
