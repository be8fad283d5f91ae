package org.milena.web.audit;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.omnifaces.util.Faces;

/** The page that searches the audit log and lists the matching entries, newest first. {@link AuditSearch} reads the search from the URL. */
@Named
@RequestScoped
public class AuditPage {

    private static final int PAGE_SIZE = 50;
    private static final String DONE = "done";

    @EJB
    private AuditTrail audit;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    private AuditSearch search = new AuditSearch("", null, null, Long.MAX_VALUE);
    private List<Entry> found;
    private String problem;

    /**
     * Runs the search. This method is called before rendering starts, so that a user who is not an administrator gets an error message instead of a
     * partly rendered page.
     */
    public void load() {
        try {
            search = AuditSearch.of(Faces::getRequestParameter);
        } catch (InputException e) {
            problem = e.getMessage();
        }
        // One extra entry shows whether there is a next page.
        found = audit.search(me.caller(), search.query(jmsLabels, search.before(), PAGE_SIZE + 1));
    }

    /** The error message if the search parameters are invalid, otherwise null. With an error, the page shows the form without results. */
    public String getProblem() {
        return problem;
    }

    public List<Entry> getEntries() {
        return found.subList(0, Math.min(PAGE_SIZE, found.size()));
    }

    /**
     * Returns the id of the last entry on this page, or null if there are no older entries. The link to the next page passes this id as the
     * parameter {@code before}.
     */
    public Long getOlder() {
        return found.size() > PAGE_SIZE ? found.get(PAGE_SIZE - 1).id() : null;
    }

    /** Whether this is the first page of the results. */
    public boolean isFirst() {
        return search.before() == Long.MAX_VALUE;
    }

    /** Whether the search has no filter. */
    public boolean isForAll() {
        return search.isUnfiltered();
    }

    /** Whether the audited operation succeeded. */
    public boolean isDone(Entry entry) {
        return entry.result().equals(DONE);
    }

    /**
     * Returns the URL that downloads all results as CSV. The URL contains the parsed times instead of the user's input, so that the download covers
     * the same time range even if the user entered a relative time.
     */
    public String getFile() {
        return CurrentUrl.of("audit.csv", "q", search.text(), "from", Objects.toString(getFrom(), ""), "until", Objects.toString(getUntil(), ""));
    }

    public Instant getFrom() {
        return search.from();
    }

    public Instant getUntil() {
        return search.until();
    }
}
