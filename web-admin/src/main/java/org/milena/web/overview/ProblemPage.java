package org.milena.web.overview;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The page to which a count on the overview links: {@code overview?list=…} shows all entries of one {@link ProblemList}. */
@Named
@RequestScoped
public class ProblemPage {

    @Inject
    private Attention attention;
    @Inject
    private ListParameters parameters;

    /** Whether this page is shown in place of the overview. */
    public boolean isRequested() {
        return Faces.getRequestParameter(Pages.LIST) != null;
    }

    /** The entries on the current page. */
    public List<Point> getEntries() {
        return list().entries().stream().skip(parameters.getFrom()).limit(parameters.getSize()).toList();
    }

    public String getHeading() {
        return list().heading();
    }

    public int getTotal() {
        return list().entries().size();
    }

    public boolean isPartial() {
        return list().partial();
    }

    /** What the overview says of these entries; null if it shows the entries themselves. */
    public String getSummary() {
        return getTotal() == 0 ? null : list().summary();
    }

    /** The checks that could not run. One of them may be the source of this list. */
    public List<Point> getUnknown() {
        return list().id().equals(Attention.UNKNOWN) ? List.of() : attention.list(Attention.UNKNOWN).entries();
    }

    private ProblemList list() {
        return attention.list(Faces.getRequestParameter(Pages.LIST));
    }
}
