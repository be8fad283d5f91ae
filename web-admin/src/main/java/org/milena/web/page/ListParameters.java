package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import org.omnifaces.util.Faces;

/**
 * The query parameters of a list page: the search text {@code q}, the sort order {@code sort} and the page number {@code page}, which starts at 1. An
 * invalid value is treated as the default. Templates use this bean as {@code #{asked}}.
 */
@Named("asked")
@RequestScoped
public class ListParameters {

    private static final int PAGE_SIZE = 50;
    private static final int MAX_PAGE = 1_000_000;

    public String getSearch() {
        String search = Faces.getRequestParameter("q");
        return search == null ? "" : search.strip();
    }

    /** Whether the user has chosen to list Milena's own topics, groups or transactions too. */
    public boolean isInternal() {
        return "true".equals(Faces.getRequestParameter("internal"));
    }

    /** Whether a list omits Milena's own entries. A search includes them, so that it cannot wrongly come up empty. */
    public boolean isHidingInternal() {
        return !isInternal() && getSearch().isEmpty();
    }

    /** Returns the column to sort by, prefixed with a minus sign for descending order; "" if the URL specifies none. */
    public String getSort() {
        String sort = Faces.getRequestParameter("sort");
        return sort == null ? "" : sort;
    }

    /** Returns the column to sort by, without the minus sign. */
    public String getColumn() {
        return isDescending() ? getSort().substring(1) : getSort();
    }

    public boolean isDescending() {
        return getSort().startsWith("-");
    }

    public int getPage() {
        String page = Faces.getRequestParameter("page");
        return page != null && page.matches("[1-9]\\d{0,6}") ? Math.min(MAX_PAGE, Integer.parseInt(page)) : 1;
    }

    /** Returns the number of entries per page. */
    public int getSize() {
        return PAGE_SIZE;
    }

    /** Returns the zero-based index of the first entry on the current page. */
    public int getFrom() {
        return (getPage() - 1) * PAGE_SIZE;
    }
}
