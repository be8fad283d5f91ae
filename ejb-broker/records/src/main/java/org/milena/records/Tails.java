package org.milena.records;

import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;

/**
 * Holds one {@link Tail} per user and query, so that each refresh of a console page continues the same tail. Beyond {@value #MAX_TAILS} tails, the
 * least recently used one is evicted. Thread-safe.
 */
public final class Tails {

    static final int MAX_TAILS = 50;

    private final RecordOperations records;
    private final TopicOperations topics;
    private final ContentReader reader;
    /** In access order, which the argument {@code true} selects, so that the eldest entry is the least recently used one. */
    private final Map<Key, Tail> tails = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Tail> eldest) {
            return size() > MAX_TAILS;
        }
    };

    private record Key(String user, SearchQuery query) {
    }

    public Tails(RecordOperations records, TopicOperations topics, ContentReader reader) {
        this.records = records;
        this.topics = topics;
        this.reader = reader;
    }

    /**
     * Returns the user's existing tail for a query, or creates one.
     *
     * @throws ExpressionException if the filter's expression is invalid
     */
    public synchronized Tail follow(Caller caller, SearchQuery query) throws ExpressionException {
        Key key = new Key(caller.name(), query);
        Tail tail = tails.get(key);
        if (tail == null) {
            tail = new Tail(query, new RecordSource(records, topics, caller, query.topic()), reader);
            tails.put(key, tail);
        }
        return tail;
    }
}
