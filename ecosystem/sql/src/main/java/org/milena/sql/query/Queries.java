package org.milena.sql.query;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.milena.service.AuditEntry;
import org.milena.service.Caller;
import org.milena.service.UserGoneException;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.message.rest.Items;
import org.milena.sql.message.rest.QueryView;
import org.milena.sql.process.Engine;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Planned;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.sql.store.QueryDefinition;
import org.milena.sql.store.QueryStatus.State;
import org.milena.sql.store.QueryStore;
import org.milena.sql.store.StoreState;
import org.milena.sql.store.StoredQuery;
import org.milena.sql.store.StoredQuery.Target;

/** Users' requests about persistent queries, on any server. A change is stored when its method returns, and the active server then carries it out. */
public final class Queries {

    private static final int NAME_IN_ID = 40;
    private static final Duration DROP_WAIT = Duration.ofSeconds(5);

    private final Access access;
    private final Engine engine;
    private final QueryStore store;
    private final SqlSettings settings;
    private final QueryViews views;

    public Queries(Access access, Engine engine, QueryStore store, SqlSettings settings, QueryViews views) {
        this.access = access;
        this.engine = engine;
        this.store = store;
        this.settings = settings;
        this.views = views;
    }

    /** @param checked the result of the engine's {@code check} */
    QueryView create(Caller caller, Statement statement, Planned checked) {
        String sink = checked.sink();
        StoreState before = store.latest();
        String name = statement.name() != null ? statement.name() : defaultName(before, sink, statement);
        return access.audited(AuditEntry.of(caller, "CreateQuery", name).withChange(null, statement.sql()), () -> {
            String deadLetters = statement.deadLetterTopicOf(name);
            QueryOptions options = statement.queryOptions().asLive().withDeadLetterTopic(deadLetters);
            String id = newId(name);
            QueryDefinition draft = new QueryDefinition(id, name, statement.sql(), caller.name(), caller.grant(), System.currentTimeMillis(),
                    checked.sources(), sink, statement.onError().text(), deadLetters, options, null, null, caller.address(), null, null, null,
                    access.restoredPoint());
            admit(before, draft);
            store.prepare();
            Session session = access.session(caller.grant(), id, before.tableCorrections());
            Planned compiled = engine.call(new EngineRequest.Compile(session, statement.sql(), options));
            return add(draft.withPlan(compiled, store.topicIds(draft.topics())));
        });
    }

    /** A second query into one topic gets a numbered name, unless it repeats the first: a retried request must not double the output. */
    private static String defaultName(StoreState state, String sink, Statement statement) {
        for (StoredQuery query : state.queries()) {
            if (query.definition().sql().equals(statement.sql())) {
                return query.name();
            }
        }
        String name = sink;
        for (int number = 2; state.query(name).isPresent(); number++) {
            name = sink + "-" + number;
        }
        return name;
    }

    /** The id has no hyphen, so the prefix of one query's groups and transactional ids never covers another's. */
    private static String newId(String name) {
        return name.substring(0, Math.min(name.length(), NAME_IN_ID)).replaceAll("[^A-Za-z0-9]", "_") + "_"
                + UUID.randomUUID().toString().replace("-", "").substring(16);
    }

    /** Runs before compiling, which creates the result topic. */
    private void admit(StoreState state, QueryDefinition query) {
        access.requireAuthor(query);
        if (query.deadLetterTopic() != null && query.topics().contains(query.deadLetterTopic())) {
            throw new SqlException(ErrorCode.BAD_REQUEST, "The dead-letter topic must differ from the topics that the query reads and writes.");
        }
        if (state.query(query.name()).isPresent()) {
            throw nameInUse(query.name());
        }
        if (state.queries().size() >= settings.maxQueries()) {
            throw tooMany();
        }
    }

    /** The order in the topic decides between concurrent requests, also on different servers. */
    private QueryView add(QueryDefinition definition) {
        StoreState state = store.add(definition);
        List<StoredQuery> queries = state.queries();
        int position = queries.stream().map(StoredQuery::id).toList().indexOf(definition.id());
        if (position < 0 || position >= settings.maxQueries()) {
            store.drop(definition.id());
            throw position < 0 ? nameInUse(definition.name()) : tooMany();
        }
        return views.describe(state, queries.get(position), true);
    }

    private static SqlException nameInUse(String name) {
        return new SqlException(ErrorCode.CONFLICT, "A query named " + name + " exists already. Drop it, or give this one another name.");
    }

    private SqlException tooMany() {
        return new SqlException(ErrorCode.LIMIT, "There are " + settings.maxQueries() + " persistent queries, which is the limit. Drop one, or "
                + "raise milena.sql.max.queries.");
    }

    public Items<QueryView> list(Caller caller) {
        StoreState state = store.current();
        List<StoredQuery> queries = state.queries();
        Sight sight = sight(caller, queries);
        return Items.of(queries.stream().filter(sight::sees).sorted(Comparator.comparing(StoredQuery::name))
                .map(query -> views.describe(state, query, sight.readsSources(query))).toList());
    }

    public QueryView get(Caller caller, String name) {
        return describe(caller, store.current(), name);
    }

    public QueryView pause(Caller caller, String name) {
        return change(caller, "PauseQuery", name, query -> {
            if (query.isAtRest() && query.status().state() != State.PAUSED) {
                throw new SqlException(ErrorCode.CONFLICT, "The query " + name + " is not running, so it cannot be paused.");
            }
            return describe(caller, query.target().paused() ? store.current() : setTarget(query, true, false, false), name);
        });
    }

    /**
     * What the caller accepts applies to this resume only.
     *
     * @param acceptLoss       resumes a query even if output of an expired transaction is lost
     * @param acceptDuplicates resumes a query even if its checkpoint is outdated
     */
    public QueryView resume(Caller caller, String name, boolean acceptLoss, boolean acceptDuplicates) {
        String action = "ResumeQuery" + (acceptLoss ? "AcceptingLoss" : "") + (acceptDuplicates ? "AcceptingDuplicates" : "");
        return change(caller, action, name, query -> {
            if (acceptDuplicates) {
                access.requireUpgraded("acceptDuplicates");
            }
            if (query.isAtRest() && query.status().state() == State.FINISHED) {
                throw new SqlException(ErrorCode.CONFLICT, "The query " + name + " has finished and has nothing more to do.");
            }
            try {
                access.requireAuthor(query.definition());
            } catch (UserGoneException e) {
                throw new SqlException(ErrorCode.CONFLICT, "The query's author " + query.definition().author() + " has been deleted. Drop the "
                        + "query and create it again.");
            }
            boolean stopped = query.target().paused() || query.isAtRest();
            return describe(caller, stopped ? setTarget(query, false, acceptLoss, acceptDuplicates) : store.current(), name);
        });
    }

    /** A running query restarts from a savepoint with the new TTL; any other has it when it resumes. 0 keeps state forever. */
    public QueryView setStateTtl(Caller caller, String name, long ttlMs) {
        String old = store.latest().query(name).map(QueryViews::stateTtlMs).map(String::valueOf).orElse(null);
        return access.audited(AuditEntry.of(caller, "AlterQueryStateTtl", name).withChange(old, Long.toString(ttlMs)), () -> {
            StoredQuery query = owned(caller, name);
            access.requireUpgraded("A changed state TTL");
            return describe(caller, store.setStateTtl(query.id(), ttlMs), name);
        });
    }

    /** Throws what {@link #drop} would, and changes nothing. */
    public void checkDrop(Caller caller, String name) {
        owned(caller, name);
    }

    /** Waits briefly for the job's end: the caller may delete the result topic next, which a running job would create again. */
    public void drop(Caller caller, String name) {
        String id = change(caller, "DropQuery", name, query -> {
            store.drop(query.id());
            return query.id();
        });
        store.awaitRemoval(id, DROP_WAIT);
    }

    private StoreState setTarget(StoredQuery query, boolean paused, boolean acceptLoss, boolean acceptDuplicates) {
        return store.setTarget(query.id(), new Target(paused, acceptLoss, System.currentTimeMillis(), acceptDuplicates));
    }

    private <T> T change(Caller caller, String action, String name, Function<StoredQuery, T> change) {
        return access.audited(AuditEntry.of(caller, action, name), () -> change.apply(owned(caller, name)));
    }

    private StoredQuery owned(Caller caller, String name) {
        StoredQuery query = find(caller, store.latest(), name);
        if (!owns(caller, query)) {
            throw new SqlException(ErrorCode.FORBIDDEN, "Only the query's author " + query.definition().author()
                    + " and administrators may change it.");
        }
        return query;
    }

    private QueryView describe(Caller caller, StoreState state, String name) {
        StoredQuery query = find(caller, state, name);
        return views.describe(state, query, sight(caller, List.of(query)).readsSources(query));
    }

    private StoredQuery find(Caller caller, StoreState state, String name) {
        SqlRight.VIEW.require(caller); // a change returns the query too
        return state.query(name).filter(query -> sight(caller, List.of(query)).sees(query))
                .orElseThrow(() -> new SqlException(ErrorCode.NOT_FOUND, "There is no query named " + name + "."));
    }

    private static boolean owns(Caller caller, StoredQuery query) {
        return caller.isAdministrator() || query.definition().grant().equals(caller.grant());
    }

    private Sight sight(Caller caller, List<StoredQuery> queries) {
        List<String> topics = queries.stream().filter(query -> !owns(caller, query)).flatMap(query -> query.definition().topics().stream())
                .distinct().toList();
        return new Sight(caller, access.allowedTopics(caller.grant(), AclOperation.DESCRIBE, topics),
                access.allowedTopics(caller.grant(), AclOperation.READ, topics));
    }

    /** What a caller may learn about other users' queries. */
    private record Sight(Caller caller, Set<String> describable, Set<String> readable) {

        boolean sees(StoredQuery query) {
            return owns(caller, query) || describable.containsAll(query.definition().topics());
        }

        /** The cause of a failure may quote records. */
        boolean readsSources(StoredQuery query) {
            return owns(caller, query) || caller.has(Caller.QUERY) && readable.containsAll(query.definition().sources());
        }
    }
}
