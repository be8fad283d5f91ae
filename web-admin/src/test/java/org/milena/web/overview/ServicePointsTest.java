package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.milena.web.FacesRequest;
import org.milena.web.overview.Attention.Point;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReport;
import org.milena.web.service.ServiceReport.Failure;

/** What the overview shows of a service's report. */
@ExtendWith(FacesRequest.Extension.class)
class ServicePointsTest {

    private final List<Failure> failures = List.of(new Failure("a", -1, "No plugin"), new Failure("b", 2, "x".repeat(400)),
            new Failure("c", 0, ""), new Failure("d", 0, ""), new Failure("e", 0, ""));

    private static List<Point> lines(Service service, ServiceReport report, boolean limited) {
        return new ServicePoints(service).of(report, limited).stream().flatMap(list -> list.lines().stream()).toList();
    }

    @Test
    void theFirstFailuresLinkToTheirPages() {
        assertThat(lines(Service.CONNECT, new ServiceReport("RUNNING", "", failures, List.of()), false)).hasSize(4)
                .startsWith(new Point("Connector a has failed: No plugin", "/milena/connector?name=a", true),
                        new Point("Task 2 of connector b has failed: " + "x".repeat(300) + "…", "/milena/connector?name=b", true))
                .endsWith(new Point("Failed connectors: 5 in total.", "/milena/overview?list=connect-failed", true));
    }

    @Test
    void connectsWarningsLinkToThePluginsOrTheConnector() {
        List<Failure> flagged = List.of(new Failure("", -1, "plugins"), new Failure("a", 1, "records"), new Failure("b", 0, "unassigned"));

        assertThat(lines(Service.CONNECT, new ServiceReport("RUNNING", "", List.of(), flagged), false)).hasSize(3).startsWith(
                new Point("Some Connect plugins cannot be loaded.", "/milena/connect-plugins", false),
                new Point("Records of task 1 of connector a have failed recently.", "/milena/connector?name=a", false));
    }

    @Test
    void aLimitedUserSeesOnlyTheStateOfTheService() {
        assertThat(lines(Service.CONNECT, new ServiceReport("WAITING", "No broker.", failures, List.of()), true))
                .containsExactly(new Point("milena-connect is not running. No broker.", "/milena/connectors", false));
        assertThat(lines(Service.CONNECT, new ServiceReport("STARTING", "", List.of(), List.of()), false)).isEmpty();
    }

    @Test
    void flaggedQueriesAreWarningsForUsersWhoSeeAllTopics() {
        ServiceReport report = new ServiceReport("RUNNING", "", List.of(), List.of(new ServiceReport.Failure("best", -1, "Create it again.")));

        assertThat(lines(Service.SQL, report, false))
                .containsExactly(new Point("SQL query best may give wrong results: Create it again.", "/milena/sql-query?name=best", false));
        assertThat(lines(Service.SQL, report, true)).isEmpty();
    }
}
