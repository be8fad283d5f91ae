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

    private static final int DEFAULT_SIZE = 100;
    private static final int MAX_PAGE = 1_000_000;

    @QueryParam("page")
    private String page;

    @QueryParam("size")
    private String size;

    @Context
    private UriInfo uriInfo;

    private int page() {
        return Parameters.number("page", page, 1, 1, MAX_PAGE);
    }

    private int size() {
        return Parameters.number("size", size, DEFAULT_SIZE, 1, ListQuery.MAX_SIZE);
    }

    private int firstIndex() {
        return (page() - 1) * size();
    }

    /** @param search null matches everything */
    ListQuery query(String search) {
        return new ListQuery(search == null ? "" : search.strip(), firstIndex(), size());
    }

    /** Returns the requested page of a complete list. */
    <T> Page<T> slice(List<T> all) {
        int from = Math.min(firstIndex(), all.size());
        return new Page<>(all.subList(from, Math.min(from + size(), all.size())), all.size());
    }

    /**
     * Returns a function that converts a page to a response, which includes the URL of the next page. This method reads the request immediately, so
     * the function is safe to call after the request thread has returned.
     */
    <T, V> Function<Page<T>, Listed<V>> toResponse(Function<T, V> view) {
        int pageEnd = firstIndex() + size();
        String next = Links.withParameter(uriInfo, "page", String.valueOf(page() + 1));
        return found -> new Listed<>(found.entries().stream().map(view).toList(), found.total(), Links.onlyIf(pageEnd < found.total(), next));
    }
}
