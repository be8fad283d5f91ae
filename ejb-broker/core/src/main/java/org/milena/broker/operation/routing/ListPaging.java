package org.milena.broker.operation.routing;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;

/** Searches, sorts and pages a list in memory. */
public final class ListPaging {

    private ListPaging() {
    }

    /**
     * Returns the requested page of the entries whose name contains the query's search text, ignoring case. Entries are sorted by name.
     *
     * @param name returns the name of an entry
     */
    public static <T> Page<T> page(Stream<T> all, Function<T, String> name, ListQuery query) {
        String search = query.search().toLowerCase(Locale.ROOT);
        List<T> matching = all.filter(each -> search.isEmpty() || name.apply(each).toLowerCase(Locale.ROOT).contains(search))
                .sorted(Comparator.comparing(name)).toList();
        int from = Math.min(query.from(), matching.size());
        return new Page<>(matching.subList(from, from + Math.min(query.size(), matching.size() - from)), matching.size());
    }
}
