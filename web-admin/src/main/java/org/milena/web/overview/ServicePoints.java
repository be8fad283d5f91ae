package org.milena.web.overview;

import java.util.List;
import java.util.stream.Stream;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReport;
import org.milena.web.service.ServiceReport.Failure;

/** The overview's warnings about one service: that it is not running, and its failed or flagged connectors, tasks or queries. */
record ServicePoints(Service service) {

    private static final int MAX_CAUSE_CHARS = 300;

    /** @param limited whether the user sees only some topics; the names and causes of failed jobs could reveal the others */
    List<ProblemList> of(ServiceReport report, boolean limited) {
        boolean hasFailed = report.state().equals("FAILED");
        Point stopped = new Point(Texts.of("Services", "stopped", service.deployment(), report.message()),
                CurrentUrl.ofPath(service == Service.CONNECT ? "connectors" : "sql-queries"), hasFailed);
        ProblemList state = ProblemList.of(service.id(), hasFailed || report.state().equals("WAITING") ? Stream.of(stopped) : Stream.of());
        return limited ? List.of(state) : List.of(state,
                ProblemList.of(service.id() + "-failed", report.failures().stream().map(this::failed)),
                ProblemList.of(service.id() + "-flagged", report.flagged().stream().map(this::flagged)));
    }

    private Point failed(Failure failure) {
        return new Point(Texts.of("Services", "failed." + service.id() + (failure.task() < 0 ? "" : ".task"), failure.name(),
                shorten(failure.cause()), failure.task()), page(failure), true);
    }

    private Point flagged(Failure job) {
        if (service == Service.SQL) {
            return new Point(Texts.of("Services", "flagged.sql", job.name(), shorten(job.cause())), page(job), false);
        }
        return switch (job.cause()) {
            case "plugins" -> new Point(Texts.of("Overview", "connect.plugins"), CurrentUrl.ofPath("connect-plugins"), false);
            case "records", "unassigned" -> new Point(Texts.of("Overview", "connect." + job.cause(), job.name(), job.task()), page(job), false);
            default -> new Point(job.name() + ": " + shorten(job.cause()), page(job), false); // from a later release
        };
    }

    private String page(Failure job) {
        return CurrentUrl.of(service == Service.CONNECT ? "connector" : "sql-query", "name", job.name());
    }

    private static String shorten(String cause) {
        return cause.codePointCount(0, cause.length()) <= MAX_CAUSE_CHARS ? cause
                : cause.substring(0, cause.offsetByCodePoints(0, MAX_CAUSE_CHARS)) + "…";
    }
}
