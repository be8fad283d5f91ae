package org.milena.web.security.page;

import java.util.List;
import org.milena.broker.api.operation.Page;
import org.milena.web.page.ListParameters;

/** Cuts the requested page out of a list that is in memory. */
final class Pages {

    private Pages() {
    }

    static <T> Page<T> cut(List<T> all, ListParameters asked) {
        return new Page<>(all.stream().skip(asked.getFrom()).limit(asked.getSize()).toList(), all.size());
    }
}
