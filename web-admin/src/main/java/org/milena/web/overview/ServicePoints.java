package org.milena.web.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReport;

/**
 * The overview's warnings about one service: that it is not running, and its failed or flagged connectors, tasks or queries.
 *
 * @param list    the URL of the service's list of jobs
 * @param jobPage returns the URL of a job's page
 */
record ServicePoints(Service service, String list, UnaryOperator<String> jobPage) {

    private static final int MOST = 3;
    private static final int MAX_CAUSE_CHARS = 300;

    static ServicePoints of(Service service) {
        boolean connect = service == Service.CONNECT;
        return new ServicePoints(service, CurrentUrl.ofPath(connect ? "connectors" : "sql-queries"),
                name -> CurrentUrl.of(connect ? "connector" : "sql-query", "name", name));
    }

    /** @param limited whether the user sees only some topics; the names and causes of failed jobs could reveal the others */
    List<Point> of(ServiceReport report, boolean limited) {
        List<Point> points = new ArrayList<>();
        if (report.state().equals("FAILED") || report.state().equals("WAITING")) {
            points.add(new Point(Texts.of("Services", "stopped", service.deployment(), report.message()), list, report.state().equals("FAILED")));
        }
        List<ServiceReport.Failure> failures = limited ? List.of() : report.failures();
        failures.stream().limit(MOST).forEach(failure -> points.add(new Point(Texts.of("Services",
                "failed." + service.id() + (failure.task() < 0 ? "" : ".task"), failure.name(), shorten(failure.cause()), failure.task()),
                jobPage.apply(failure.name()), true)));
        if (failures.size() > MOST) {
            points.add(new Point(Texts.of("Services", "more." + service.id(), failures.size() - MOST), list, true));
        }
        List<ServiceReport.Failure> flagged = limited ? List.of() : report.flagged();
        flagged.stream().limit(MOST).forEach(query -> points.add(
                new Point(Texts.of("Services", "flagged.sql", query.name(), shorten(query.cause())), jobPage.apply(query.name()), false)));
        if (flagged.size() > MOST) {
            points.add(new Point(Texts.of("Services", "flagged.more", flagged.size() - MOST), list, false));
        }
        return points;
    }

    private static String shorten(String cause) {
        return cause.codePointCount(0, cause.length()) <= MAX_CAUSE_CHARS ? cause
                : cause.substring(0, cause.offsetByCodePoints(0, MAX_CAUSE_CHARS)) + "…";
    }
}
