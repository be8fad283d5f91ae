package org.milena.records;

import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;

/** The tails that users follow: each request for a page is another look at the same one. Those that were not looked at for longest are forgotten. */
public final class Tails {

    static final int MAX_TAILS = 50;

    private final RecordOperations records;
    private final TopicOperations topics;
    private final ContentReader reader;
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
     * The user's tail for a query, from where it was left.
     *
     * @throws ExpressionException the filter's expression is wrong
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
