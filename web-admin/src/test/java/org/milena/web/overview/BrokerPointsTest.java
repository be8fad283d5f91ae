package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.operation.ByBroker;
import org.milena.web.FacesRequest;
import org.milena.web.overview.Attention.Point;

/** How the overview words and combines what the brokers report about themselves. */
@ExtendWith(FacesRequest.Extension.class)
class BrokerPointsTest {

    private static List<Point> lines(BrokerProblem ofFirst, BrokerProblem ofSecond) {
        return new BrokerPoints(1).of(ByBroker.of(1, List.of(ofFirst)).and(ByBroker.of(2, List.of(ofSecond)))).stream()
                .flatMap(list -> list.lines().stream()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void everyKindHasAText(String language) {
        FacesRequest.begin("/milena/overview", Locale.forLanguageTag(language));
        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.UNTIERED_HISTORY, Kind.NO_COMMITTED_OFFSET))) {
            BrokerProblem problem = new BrokerProblem(kind, "workers", "jobs", "jobs-0", 3, 5, "OUTAGE");
            assertThat(lines(problem, problem)).as(kind.name()).isNotEmpty().noneMatch(line -> line.text().contains("{"));
        }
        for (ConfigWarning.Kind kind : ConfigWarning.Kind.values()) {
            assertThat(ConfigPoints.of(ByBroker.of(2, List.of(new ConfigWarning(kind, "a.key", "file:3", "", "a.key is odd.")))).lines())
                    .singleElement().extracting(Point::text).asString().contains("a.key").doesNotContain("{");
        }
    }

    @Test
    void theLeadersOfAGroupShareOneEntryWithTheSum() {
        BrokerProblem invalid = BrokerProblem.of(Kind.INVALID_DELIVERY_TIME).withGroup("a&b").withTopic("jobs");

        assertThat(lines(invalid.withSubject("jobs-1").withAmount(1_000), invalid.withSubject("jobs-0").withAmount(2))).singleElement()
                .returns("/milena/group?name=a%26b", Point::page).extracting(Point::text).asString().contains("in jobs-0, jobs-1: 1,002.");
    }

    @Test
    void onlyTheLocalBrokersProblemLinksToTheHealthPage() {
        BrokerProblem failed = BrokerProblem.of(Kind.CHECK_FAILED).withSubject("threads");

        assertThat(lines(failed, failed.withDetail("control-0 has hung"))).containsExactly(
                new Point("The health check \"threads\" fails on broker 1.", "/milena/status", true),
                new Point("The health check \"threads\" fails on broker 2. control-0 has hung", "/milena/brokers", true));
    }
}
