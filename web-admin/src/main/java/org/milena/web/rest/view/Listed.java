package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/**
 * A page of a list.
 *
 * @param total the number of matching items on all pages
 * @param next  the URL of the next page; absent on the last page
 */
public record Listed<T>(List<T> items, int total, Optional<String> next) {

    /** Returns a single page that holds all items. */
    public static <T> Listed<T> unpaged(List<T> items) {
        return new Listed<>(items, items.size(), Optional.empty());
    }
}
