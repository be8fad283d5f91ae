package org.milena.sql.engine.catalog;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the tables that a statement joins with {@code FOR SYSTEM_TIME AS OF}. Flink does not tell a source how it is used, so this reads the text.
 * In doubt it reports every table, which changes no final result.
 */
final class TemporalJoins {

    private static final Pattern CLAUSE = Pattern.compile("SYSTEM_TIME", Pattern.CASE_INSENSITIVE);
    private static final Pattern JOIN = Pattern.compile("JOIN\\s++`?+([\\w.-]++)`?+\\s++FOR\\s++SYSTEM_TIME", Pattern.CASE_INSENSITIVE);

    private final List<String> names;
    private final boolean allNamed;

    TemporalJoins(String statement) {
        names = JOIN.matcher(statement).results().map(match -> match.group(1)).toList();
        allNamed = CLAUSE.matcher(statement).results().count() == names.size();
    }

    /** A name that is not a topic belongs to a subquery, which may read any topic. */
    boolean mayJoin(String topic, Topics topics) {
        return !allNamed || names.contains(topic) || names.stream().anyMatch(name -> topics.table(name).isEmpty());
    }
}
