package org.milena.web.rest;

import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.function.Function;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.web.rest.view.Listed;

/** The query parameters {@code page} and {@code size}, which select a page of a list. */
public class Paging {

    private static final int NORMAL_SIZE = 100;
    private static final int LAST_PAGE = 1_000_000;

    @QueryParam("page")
    private String page;

    @QueryParam("size")
    private String size;

    @Context
    private UriInfo address;

    private int page() {
        return Parameters.number("page", page, 1, 1, LAST_PAGE);
    }

    private int size() {
        return Parameters.number("size", size, NORMAL_SIZE, 1, ListQuery.MAX_SIZE);
    }

    private int from() {
        return (page() - 1) * size();
    }

    /** @param search null matches everything */
    ListQuery query(String search) {
        return new ListQuery(search == null ? "" : search.strip(), from(), size());
    }

    /** Returns the requested page of a complete list. */
    <T> Page<T> cut(List<T> all) {
        int from = Math.min(from(), all.size());
        return new Page<>(all.subList(from, Math.min(from + size(), all.size())), all.size());
    }

    /**
     * Returns a function that converts a page to a response with the URL of the next page. It reads the request now, so the function may run after
     * the request thread has returned.
     */
    <T, V> Function<Page<T>, Listed<V>> of(Function<T, V> view) {
        int pageEnd = from() + size();
        String next = Links.with(address, "page", String.valueOf(page() + 1));
        return found -> new Listed<>(found.entries().stream().map(view).toList(), found.total(), Links.when(pageEnd < found.total(), next));
    }
}
